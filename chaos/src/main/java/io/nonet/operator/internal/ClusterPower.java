package io.nonet.operator.internal;

import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import java.util.List;

/** Stops a whole cluster, and starts it again. */
record ClusterPower(Session session) {
    void stop() {
        List<Machine> up = session.cluster().machines().all().stream()
                .filter(machine -> machine.isUp() || machine.silence().isPresent())
                .toList();
        if (!up.isEmpty()) {
            session.listener().step("stopping " + MessageText.count(up.size(), "machine") + " ...");
        }
        // Half of a cluster would go on, and give up the other half's jobs and servers.
        session.caller().indivisibly(() -> {
            Parallel.forEach(up, this::stop);
            // The container of a machine whose power was cut still runs.
            Parallel.forEach(session.cluster().machines().allOff(), Machine::powerOff);
            session.result("Stopped cluster " + session.cluster().name() + ": "
                    + MessageText.count(up.size(), "machine") + ".");
            return up;
        });
    }

    private void stop(Machine machine) {
        try {
            if (machine.node().role().runsNomad()) {
                machine.services().stop(Service.NOMAD);
            }
            if (machine.node().runs(Agent.CONSUL)) {
                machine.services().stop(Service.CONSUL);
            }
        } catch (MachineException e) {
            // Such as an agent whose disk hangs.
            session.listener().step("an agent of " + machine.node().name() + " does not end; powering its machine off");
        }
        machine.powerOff();
    }

    void start() {
        new Healing(session).healAll(FaultInjector::startAndHealAll);
        session.awaitReady("");
    }
}

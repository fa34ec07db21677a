package io.nonet.chaos.internal.fault;

import io.nonet.chaos.DiskFault;
import io.nonet.chaos.DiskFault.Failure;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.Locale;

/** Traces the agent with {@code /usr/local/lib/nonet/disk-fault} of the machine image, which makes its writes fail. */
final class FailingDisk extends NodeMechanism<DiskFault> {
    private static final Duration WRITE = Duration.ofSeconds(1);

    /**
     * A key that does not exist. Deleting it is a write in every server's database that changes nothing. A missing job would not do:
     * Nomad 1.6 writes nothing for it.
     */
    private static final String MISSING_KEY = "nonet-disk-fault";

    /**
     * Shell functions. {@code fails PID} tells whether this process makes a disk fail: after a restart its PID may be that of another
     * process. {@code end FILE} kills the process group whose PID is in the file. It uses SIGKILL, because a tracer that has just started
     * may ignore other signals.
     */
    static final String FUNCTIONS = """
            fails() { grep -qsz ^/usr/local/lib/nonet/disk-fault "/proc/$1/cmdline"; }
            end() {
                process=$(cat "$1" 2>/dev/null)
                rm -f "$1"
                fails "$process" && kill -s KILL -- "-$process"
            }
            """;

    /** Prints {@code kernel.yama.ptrace_scope} if it prevents root on this machine, who may lack SYS_PTRACE, from tracing an agent. */
    private static final String UNTRACEABLE = """
            scope=$(cat /proc/sys/kernel/yama/ptrace_scope 2>/dev/null || echo 0)
            capabilities=$(sed -n 's/^CapEff:[[:space:]]*//p' /proc/self/status)
            [ "$scope" = 0 ] || { [ "$scope" -lt 3 ] && [ $((0x$capabilities >> 19 & 1)) = 1 ]; } || echo "$scope"
            """;

    static final Leftover LEFTOVER = new Leftover(FUNCTIONS + "end /run/nonet-disk-$agent.pid", "had a failing disk");

    private final String logFile = "/run/nonet-disk-" + fault.service().label() + ".log";
    private final String pidFile = "/run/nonet-disk-" + fault.service().label() + ".pid";
    private final String readTracer =
            "grep TracerPid /proc/$(cat /etc/service/" + fault.service().label() + "/supervise/pid)/status";

    private final AgentSystem system = fault.service() == Service.CONSUL ? systems.consul() : systems.nomad();

    FailingDisk(DiskFault fault, Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal) {
        super(fault, cluster, machines, systems, journal);
    }

    @Override
    void checkApplies() {
        if (fault.service() != system.service() || !system.servers().contains(machine.node())) {
            throw new UnsupportedFaultException("Disk faults are not supported for " + target
                    + ", only for consul on Consul servers and nomad on Nomad servers: their databases are written to all"
                    + " the time, so the effect can be verified.");
        }
        String scope = machine.isUp() ? read(UNTRACEABLE) : "";
        if (!scope.isEmpty()) {
            throw new UnsupportedFaultException("Disk faults need to trace the agent. "
                    + (scope.equals("3")
                            ? "This kernel forbids all tracing until the next reboot"
                                    + " (kernel.yama.ptrace_scope is 3)."
                            : "This cluster was launched without SYS_PTRACE, which the host's kernel.yama.ptrace_scope="
                                    + scope + " requires: launch it again."));
        }
    }

    @Override
    void checkBefore() {
        requireRunning(fault.service());
        if (isTraced()) {
            throw new FaultException(target + " is already being traced");
        }
    }

    @Override
    void inject() {
        // Wait for the file with the PID: healing needs it, and a fault that is healed at once must not start
        // afterwards.
        change("rm -f " + logFile + " " + pidFile + "; setsid /usr/local/lib/nonet/disk-fault "
                + fault.service().label()
                + " "
                + fault.failure().name().toLowerCase(Locale.ROOT) + " >/dev/null 2>&1 </dev/null &"
                + " until [ -s " + pidFile + " ]; do sleep 0.01; done");
    }

    @Override
    void heal() {
        sh(FUNCTIONS + "end " + pidFile);
    }

    @Override
    String awaitEffect() {
        await("has a write that " + (fault.failure() == Failure.FULL ? "fails" : "hangs"), () -> {
            write();
            return affectedWrites() > 0;
        });
        return fault.kind() + ", " + summary();
    }

    @Override
    String awaitHealed() {
        await("is released and answers", () -> !isTraced() && answers(fault.service()));
        return "it writes and answers";
    }

    @Override
    boolean isLost() {
        // The fault is not lost if the agent has just been restarted: the process that makes the disk fail traces
        // it again soon.
        ExecResult seen = sh(FUNCTIONS + "if fails \"$(cat " + pidFile + " 2>/dev/null)\"; then echo fails; else "
                + readTracer + " 2>/dev/null || echo gone; fi");
        return switch (seen.stdout().strip()) {
            case "gone", "TracerPid:\t0" -> true;
            case "" ->
                throw new MachineException(
                        fault.node(),
                        "cannot check whether its disk fault is still active: the command " + seen.ending());
            default -> false;
        };
    }

    /** Makes all servers write to their databases. Sends the request to another server, if there is one. */
    private void write() {
        NodeSpec other = system.servers().stream()
                .filter(server -> !server.name().equals(fault.node()))
                .findFirst()
                .orElse(machine.node());
        Duration limit = machine.hostSpeed().stretch(WRITE);
        try {
            if (fault.service() == Service.CONSUL) {
                cluster.consul(other).withCallTimeout(limit).kv().delete(MISSING_KEY);
            } else {
                cluster.nomad(other).withCallTimeout(limit).variables().delete(MISSING_KEY);
            }
        } catch (ClientException e) {
            // Expected if the agent with the failing disk is the leader. The log shows whether a write was
            // affected.
        }
    }

    private int affectedWrites() {
        String count = read("cat " + logFile + " 2>/dev/null | grep -c '^[0-9]* *[a-z0-9]*(' || true");
        return count.isEmpty() ? 0 : Integer.parseInt(count);
    }

    private String summary() {
        return (fault.failure() == Failure.FULL ? "failed writes: " : "hanging writes: ") + affectedWrites();
    }

    private boolean isTraced() {
        return !read(readTracer).endsWith("\t0");
    }

    @Override
    String state() {
        return (isTraced() ? "traced, " : "not traced, ") + summary();
    }
}

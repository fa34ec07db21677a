package io.nonet.chaos.internal.fault;

import io.nonet.chaos.FaultException;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;

/** Sets the limit of open files of the agent's running process to 0. */
final class NoDescriptors extends NodeMechanism<OpenFilesFault> {
    /** Shell functions that read and set the soft limit of an agent's process. {@code use_up} keeps the old limit in a file on the node. */
    static final String FUNCTIONS = """
            limit() { prlimit --pid "$(cat /etc/service/$1/supervise/pid)" --nofile --output SOFT --noheadings; }
            set_limit() { prlimit --pid "$(cat /etc/service/$1/supervise/pid)" --nofile="$2":; }
            use_up() { limit $1 >/run/nonet-open-files-$1 && set_limit $1 0; }
            restore() {
                [ -s /run/nonet-open-files-$1 ] && limit $1 | grep -qw 0 \\
                    && set_limit $1 "$(cat /run/nonet-open-files-$1)"
            }
            """;

    static final Leftover LEFTOVER = new Leftover(FUNCTIONS + "restore $agent", "had no file descriptors left");

    NoDescriptors(
            OpenFilesFault fault, Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal) {
        super(fault, cluster, machines, systems, journal);
    }

    @Override
    void checkBefore() {
        requireRunning(fault.service());
        if (!connect().equals("closed")) {
            throw new FaultException(target + " already accepts no new connections: it is " + state());
        }
    }

    @Override
    void inject() {
        change(FUNCTIONS + "use_up " + fault.agent().label());
    }

    @Override
    void heal() {
        sh(FUNCTIONS + "restore " + fault.agent().label());
    }

    @Override
    String awaitEffect() {
        await(
                "accepts no new connections",
                () -> limit().equals("0") && connect().equals("silent"));
        return "no file descriptors left, no answer to a new connection";
    }

    @Override
    String awaitHealed() {
        await("accepts new connections and answers", () -> connect().equals("closed") && answers(fault.service()));
        return "it accepts new connections, and may open " + limit() + " files";
    }

    @Override
    boolean isLost() {
        String limit = limit();
        if (limit.isEmpty()) {
            throw new MachineException(
                    fault.node(),
                    "cannot read the limit of open files of " + fault.agent().label());
        }
        return !limit.equals("0");
    }

    /** The maximum number of open files of the agent; {@code gone} if it does not run. */
    private String limit() {
        return read(FUNCTIONS + "limit " + fault.agent().label() + " 2>/dev/null || echo gone");
    }

    /** What happens to a new connection: {@code closed}, {@code silent} or {@code refused}. */
    private String connect() {
        return connect(fault.agent()).split(" ", 2)[0];
    }

    @Override
    String state() {
        return "limited to " + limit() + " open files, and a new connection is " + connect();
    }
}

package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;

/**
 * An agent has no file descriptors left: it accepts no new connections and opens no files. Open connections and files stay open.
 * Healing restores its limit.
 */
@JsonTypeName("open-files")
@AgentFault.Leftover(end = OpenFilesFault.FUNCTIONS + "restore $agent", problem = "had no file descriptors left")
public record OpenFilesFault(String node, Agent agent) implements AgentFault {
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

    public OpenFilesFault {
        requireNonNull(node, "node");
        requireNonNull(agent, "agent");
    }

    static Fault draw(SeededRandom random, Topology topology) {
        return AgentFault.draw(random, topology, OpenFilesFault::new);
    }

    @Override
    public Service service() {
        return Service.of(agent);
    }

    @Override
    public String kind() {
        return "too-many-open-files";
    }

    @Override
    public String deed() {
        return "its limit of open files is 0";
    }

    @Override
    public Mechanism mechanism(FaultInjector injector) {
        return new NoDescriptors(injector);
    }

    /** Sets the limit of open files of the agent's running process to 0. */
    private final class NoDescriptors extends NodeMechanism {
        NoDescriptors(FaultInjector injector) {
            super(injector, OpenFilesFault.this);
        }

        @Override
        void checkBefore() {
            requireRunning(service());
            if (!connect().equals("closed")) {
                throw new FaultException(target + " already accepts no new connections: it is " + state());
            }
        }

        @Override
        void inject() {
            change(FUNCTIONS + "use_up " + agent.label());
        }

        @Override
        void heal() {
            sh(FUNCTIONS + "restore " + agent.label());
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
            await("accepts new connections and answers", () -> connect().equals("closed") && answers(service()));
            return "it accepts new connections, and may open " + limit() + " files";
        }

        @Override
        boolean isLost() {
            String limit = limit();
            if (limit.isEmpty()) {
                throw new MachineException(node, "cannot read the limit of open files of " + agent.label());
            }
            return !limit.equals("0");
        }

        /** The maximum number of open files of the agent; {@code gone} if it does not run. */
        private String limit() {
            return read(FUNCTIONS + "limit " + agent.label() + " 2>/dev/null || echo gone");
        }

        /** What happens to a new connection: {@code closed}, {@code silent} or {@code refused}. */
        private String connect() {
            return connect(agent).split(" ", 2)[0];
        }

        @Override
        String state() {
            return "limited to " + limit() + " open files, and a new connection is " + connect();
        }
    }
}

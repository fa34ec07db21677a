package io.nonet.chaos.internal.fault;

import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.FaultException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import java.util.function.Predicate;

/** The mechanism of {@link CpuStarvationFault}, which starves an agent of processor time. */
final class CpuStarvation extends NodeMechanism<CpuStarvationFault> {
    /** The number of times that the state of the agent's process is read, 10 ms apart: over two periods of the fault. */
    private static final int LOOKS = 50;

    /** The process is stopped in 48 of these reads; on a busy host it may run a little longer before it is stopped again. */
    private static final int LEAST_STOPPED = 40;

    /** A call to the agent takes 115 ms on average with the fault, and usually less than 1 ms without it. */
    private static final double LEAST_WAIT_MS = 50;

    /**
     * Shell functions. {@code starve AGENT} starts a Perl process that stops and continues the agent. {@code starves PID} tells whether a
     * process is such a Perl process, by its last argument. {@code feed AGENT} ends it.
     *
     * <p>The Perl process reads the agent's PID each time, so it also finds a restarted agent. When it ends, the agent may be stopped, so
     * {@code feed} always sends SIGCONT.
     */
    static final String FUNCTIONS = """
            starves() { grep -qsz ^/run/nonet-cpu-starvation "/proc/$1/cmdline"; }
            starve() {
                file=/run/nonet-cpu-starvation-$1
                rm -f $file
                setsid perl -e '
                    my ($agent, $file) = @ARGV;
                    open my $own, ">", $file or die;
                    print $own $$;
                    close $own;
                    while (1) {
                        open my $supervised, "<", "/etc/service/$agent/supervise/pid";
                        my $process = int(<$supervised> || 0);
                        kill STOP => $process if $process;
                        select undef, undef, undef, 0.24;
                        kill CONT => $process if $process;
                        select undef, undef, undef, 0.01;
                    }' $1 $file >/dev/null 2>&1 </dev/null &
                until [ -s $file ]; do sleep 0.01; done
            }
            feed() {
                file=/run/nonet-cpu-starvation-$1
                [ -f $file ] || return 1
                process=$(cat $file)
                starves "$process"
                starved=$?
                while starves "$process"; do kill -s KILL "$process"; sleep 0.01; done
                kill -s CONT "$(cat /etc/service/$1/supervise/pid)" 2>/dev/null
                rm -f $file
                return $starved
            }
            """;

    static final Leftover LEFTOVER = new Leftover(FUNCTIONS + "feed $agent", "had hardly any processor time");

    private volatile String lastSeen = "not seen yet";

    CpuStarvation(
            CpuStarvationFault fault, Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal) {
        super(fault, cluster, machines, systems, journal);
    }

    @Override
    void checkBefore() {
        requireNoDiskFault(fault.service());
        requireRunning(fault.service());
        Seen seen = look();
        if (seen.stopped() > 0 || !seen.connection().startsWith("closed ")) {
            throw new FaultException(target + " does not run all the time already: it is " + seen);
        }
    }

    @Override
    void inject() {
        change(FUNCTIONS + "starve " + fault.agent().label());
    }

    @Override
    void heal() {
        sh(FUNCTIONS + "feed " + fault.agent().label());
    }

    @Override
    String awaitEffect() {
        return await(
                "hardly runs, and is late",
                seen -> seen.stopped() >= LEAST_STOPPED && seen.connectionMillis() >= LEAST_WAIT_MS);
    }

    @Override
    String awaitHealed() {
        return await("runs all the time, and answers", seen -> seen.stopped() == 0 && answers(fault.service()));
    }

    /** Returns what was seen last. */
    private String await(String what, Predicate<Seen> expected) {
        await(what, () -> {
            Seen seen = look();
            lastSeen = seen.toString();
            return expected.test(seen);
        });
        return lastSeen;
    }

    @Override
    String state() {
        return lastSeen;
    }

    @Override
    boolean isLost() {
        String seen = read(FUNCTIONS + "starves \"$(cat /run/nonet-cpu-starvation-"
                + fault.agent().label() + " 2>/dev/null)\" && echo starved || echo fed");
        if (seen.isEmpty()) {
            throw new MachineException(
                    fault.node(), "cannot read whether " + fault.agent().label() + " is starved");
        }
        return seen.equals("fed");
    }

    private Seen look() {
        String stopped = read("process=$(cat /etc/service/" + fault.agent().label() + "/supervise/pid);"
                + " for look in $(seq " + LOOKS + "); do"
                + " read -r number name state rest </proc/$process/stat; echo $state; sleep 0.01;"
                + " done | grep -c T");
        String connection = connect(fault.agent());
        if (stopped.isEmpty() || connection.isEmpty()) {
            throw new MachineException(
                    fault.node(), "cannot see how " + fault.agent().label() + " runs");
        }
        return new Seen(Integer.parseInt(stopped), connection);
    }

    /**
     * How an agent runs.
     *
     * @param stopped how often its process was stopped, out of {@link #LOOKS} times
     * @param connection what happened to a new connection, and the time in milliseconds, such as {@code closed 0.3}
     */
    private record Seen(int stopped, String connection) {
        double connectionMillis() {
            return Double.parseDouble(connection.substring(connection.indexOf(' ') + 1));
        }

        @Override
        public String toString() {
            return "stopped at " + stopped + " of " + LOOKS + " looks, a new connection is "
                    + connection.replace(" ", " after ") + " ms";
        }
    }
}

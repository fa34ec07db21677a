package io.nonet.topology.config.internal;

/**
 * A service of each machine that notices when the machine did not run. It says so in the agents' logs, from which reports take it. These
 * cannot tell otherwise: an idle agent logs nothing for hours, and one that is killed or frozen logs nothing about that.
 */
final class Pulse {
    /** A boot empties {@code /run}. A process on a busy host may wait for some seconds, which is no pause. */
    private static final String SCRIPT = """
            #!/usr/bin/perl
            $0 = 'nonet-pulse';
            my $pulse = '/var/lib/nonet-pulse';
            my $has_booted = mkdir '/run/nonet-pulse';
            my $last = (stat $pulse)[9];
            mkdir $pulse;
            while (1) {
                my $now = time;
                if (defined $last && ($has_booted || $now - $last > 10)) {
                    my @utc = gmtime $now;
                    my $line = sprintf "%d-%02d-%02dT%02d:%02d:%02d.000Z [INFO]  nonet: this machine was %s for %d s\\n",
                        $utc[5] + 1900, $utc[4] + 1, @utc[3, 2, 1, 0], $has_booted ? 'off' : 'paused', $now - $last;
                    for my $agent ('consul', 'nomad') {
                        open my $log, '>>', "/var/log/nonet/$agent/current" or next;
                        print $log $line;
                    }
                }
                utime $now, $now, $pulse;
                ($last, $has_booted) = ($now, 0);
                sleep 1;
            }
            """;

    static final MachineFile FILE = new MachineFile("/etc/service/pulse/run", SCRIPT, 0755);

    private Pulse() {}
}

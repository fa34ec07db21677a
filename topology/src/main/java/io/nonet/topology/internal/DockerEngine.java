package io.nonet.topology.internal;

import io.nonet.topology.ClientSettings;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;

/** Configures the Docker engine that runs inside a Nomad client, for Nomad's {@code docker} driver. */
final class DockerEngine implements Component {
    /**
     * Docker before 23 asks for every capability that Linux knows, and fails on a host that withholds one. This script stands in front of runc,
     * and leaves out those that the machine lacks, as later versions do.
     */
    private static final String RUNC = """
            #!/usr/bin/perl
            use strict;
            sub slurp { open my $in, '<', shift or return ''; local $/; <$in> }
            my @names = qw(%s);
            my @bits = reverse split //, unpack 'B*', pack 'H*', slurp('/proc/self/status') =~ /^CapBnd:\\s*(\\w+)/m;
            my %%lacks = map { uc $names[$_] => !$bits[$_] } 0 .. $#names;
            for my $at (grep { $ARGV[$_] =~ /^--(bundle|process)$/ } 0 .. $#ARGV) {
                my $file = $ARGV[$at + 1] . ($ARGV[$at] eq '--bundle' ? '/config.json' : '');
                my $json = slurp($file);
                $json =~ s/(?<=,)"CAP_(\\w+)"/$lacks{$1} ? '"CAP_CHOWN"' : $&/ge or next;
                open my $out, '>', $file or die "runc: $file: $!\\n";
                print $out $json;
            }
            exec '/usr/sbin/runc', @ARGV;
            """;

    @Override
    public String name() {
        return "dockerd";
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return topology.drivers(node).contains(Driver.DOCKER);
    }

    @Override
    public void write(NodeFiles files) {
        files.beforeNomad.add("docker");
        ClientSettings client = files.node.client();
        if (client.privileged() || client.capabilities().contains(LinuxCapabilities.ALL)) {
            files.file(
                    "/usr/local/sbin/runc",
                    RUNC.formatted(String.join(" ", LinuxCapabilities.NAMES)),
                    NodeFiles.EXECUTABLE);
        }
    }
}

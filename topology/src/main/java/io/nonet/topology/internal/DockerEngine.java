package io.nonet.topology.internal;

import io.nonet.support.internal.Resources;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.AllowList;
import io.nonet.topology.names.internal.LinuxCapabilities;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Configures the Docker engine that runs inside a Nomad client, for Nomad's {@code docker} driver.
 *
 * <p>{@link Egress} lets the engine out, so that it can pull images. So that it calls nobody else outside for a task, its API is behind {@code
 * engine-proxy.pl}, which replaces such log drivers and volumes in each new container.
 */
final class DockerEngine implements Component {
    private static final String PROXY = "/usr/local/lib/nonet/engine-proxy.pl";

    /** Stands in front of dockerd. The proxy ends with the engine, so that callers find a dead engine's socket closed. */
    private static final String DOCKERD = """
            #!/bin/sh
            [ . -ef /etc/service/dockerd ] || exec /usr/sbin/dockerd "$@"
            engine=/run/docker-engine.sock
            rm -f $engine
            setpriv --pdeathsig KILL perl %s /var/run/docker.sock $engine %s '%s' %s &
            exec /usr/sbin/dockerd --host unix://$engine "$@"
            """;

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
        if (Egress.isFiltered(files.topology)) {
            String inside = Stream.concat(
                            files.topology.allow().stream().filter(AllowList::isAddress),
                            ClusterNames.domains(files.topology).stream())
                    .collect(Collectors.joining(" "));
            files.file(PROXY, Resources.text(DockerEngine.class, "engine-proxy.pl"), NodeFiles.PUBLIC);
            files.file(
                    "/usr/local/sbin/dockerd",
                    DOCKERD.formatted(PROXY, Egress.ENGINE_CHANGES, Egress.TABLE, inside),
                    NodeFiles.EXECUTABLE);
        }
        ClientSettings client = files.node.client();
        if (client.privileged() || client.capabilities().contains(LinuxCapabilities.ALL)) {
            files.file(
                    "/usr/local/sbin/runc",
                    RUNC.formatted(String.join(" ", LinuxCapabilities.NAMES)),
                    NodeFiles.EXECUTABLE);
        }
    }
}

package io.nonet.jobs.internal.steps;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.docker.internal.SideContainer;
import io.nonet.topology.config.internal.MachineFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Starts nginx for scenarios, in a container beside the cluster or on a machine. */
public final class Nginx {
    private static final String CONFIGURATION = "/etc/nonet-nginx.conf";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private Nginx() {}

    /**
     * Starts nginx in a container beside the cluster, and waits until it listens.
     *
     * @param name the name by which the cluster's machines reach it, see {@link SideContainer#networkName}
     * @param server the configuration's {@code server} block, without {@code listen}
     * @param files files that nginx serves
     */
    public static SideContainer start(
            Cluster cluster,
            Provisioner provisioner,
            Machines machines,
            String name,
            int port,
            String server,
            List<MachineFile> files) {
        List<MachineFile> all = new ArrayList<>(files);
        all.add(new MachineFile(
                CONFIGURATION, configuration("daemon off; error_log stderr;", Integer.toString(port), server), 0644));
        return SideContainer.start(
                cluster, provisioner, machines, name, all, List.of("nginx", "-c", CONFIGURATION), port);
    }

    /**
     * Starts nginx on a machine's loopback address, and waits until it listens. First stops one that an earlier process left at this port:
     * nginx tries for 2.5 s to get the port ({@code ngx_open_listening_sockets}).
     *
     * @return stops nginx
     * @throws MachineException if nginx does not start
     */
    public static Runnable startOn(Machine machine, int port, String server) {
        String pid = "/run/nonet-nginx-" + port + ".pid";
        String file = "/etc/nonet-nginx-" + port + ".conf";
        // Log to a file: the command's output would stay open for as long as nginx runs.
        String process = "pid " + pid + "; error_log /run/nonet-nginx-" + port + ".log;";
        machine.write(List.of(new MachineFile(file, configuration(process, "127.0.0.1:" + port, server), 0644)));
        List<String> stop = List.of("nginx", "-c", file, "-s", "stop");
        // Fails if no nginx was left, which is usual.
        machine.exec(TIMEOUT, stop);
        machine.run(TIMEOUT, "nginx does not start", List.of("nginx", "-c", file));
        return () -> machine.run(TIMEOUT, "nginx does not stop", stop);
    }

    private static String configuration(String process, String listen, String server) {
        return """
                %s
                events {}
                http {
                  access_log off;
                  server {
                    listen %s;
                    %s
                  }
                }
                """.formatted(process, listen, server);
    }
}

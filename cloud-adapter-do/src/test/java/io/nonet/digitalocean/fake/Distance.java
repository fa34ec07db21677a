package io.nonet.digitalocean.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import nonet.internal.com.github.dockerjava.api.DockerClient;

/**
 * The network between the operator and each droplet.
 *
 * @param sessionLife after how long an SSH session is cut, on average; zero for never
 */
public record Distance(Duration roundTrip, Duration sessionLife) {
    public static final Distance NONE = new Distance(Duration.ZERO, Duration.ZERO);

    /** Of nine droplets, one loses its session about twice a minute. */
    public static final Distance FAR = new Distance(Duration.ofMillis(200), Duration.ofMinutes(4));

    private static final String SCRIPT = "/usr/local/sbin/distance.pl";
    private static final String SSHD_PORT = "2222";

    List<MachineFile> files() throws IOException {
        if (equals(NONE)) {
            return List.of();
        }
        try (InputStream script = Distance.class.getResourceAsStream("distance.pl")) {
            return List.of(
                    new MachineFile(SCRIPT, new String(script.readAllBytes(), UTF_8), 0644),
                    new MachineFile(
                            "/etc/ssh/sshd_config.d/distance.conf",
                            "ListenAddress 127.0.0.1:" + SSHD_PORT + "\n",
                            0644));
        }
    }

    /** Call it after each start of the container. */
    void begin(DockerClient docker, String container) {
        if (!equals(NONE)) {
            String exec = docker.execCreateCmd(container)
                    .withCmd(
                            "perl",
                            SCRIPT,
                            SSHD_PORT,
                            Long.toString(roundTrip.toMillis()),
                            Long.toString(sessionLife.toSeconds()))
                    .exec()
                    .getId();
            docker.execStartCmd(exec).withDetach(true).start();
        }
    }
}

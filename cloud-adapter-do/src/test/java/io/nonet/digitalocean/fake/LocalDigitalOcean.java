package io.nonet.digitalocean.fake;

import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;

/** Runs the fake DigitalOcean until it is interrupted: {@code cloud-adapter-do/serve}. */
final class LocalDigitalOcean {
    private LocalDigitalOcean() {}

    /**
     * Serves an account where others have resources, too. Its droplets are containers, which are removed at the end with their networks.
     *
     * @param arguments the port on 127.0.0.1, 0 for a free one; then optionally {@code --far [SECONDS]}, or {@code --api-only} for droplets without containers, and
     *     TLS with the key in {@code javax.net.ssl.keyStore}
     */
    public static void main(String[] arguments) throws InterruptedException, NoSuchAlgorithmException {
        int port = Integer.parseInt(arguments[0]);
        Clock clock = Clock.systemUTC();
        if (List.of(arguments).contains("--api-only")) {
            Optional<SSLContext> tls = Optional.of(SSLContext.getDefault());
            FakeDigitalOcean served = FakeDigitalOcean.start(clock, FakeBehavior.brisk(), Hardware.NONE, port, tls);
            served.addForeignVpcs();
            System.out.println(served.uri());
        } else {
            ContainerDroplets machines =
                    ContainerDroplets.start("served-" + ProcessHandle.current().pid(), clock);
            machines.setDistance(distance(List.of(arguments)));
            // Before the server, so that it also runs if the port is in use.
            Runtime.getRuntime().addShutdownHook(new Thread(machines::close));
            FakeDigitalOcean served = FakeDigitalOcean.start(clock, FakeBehavior.brisk(), machines, port);
            served.addForeignResources();
            System.out.println(words(served.uri(), machines));
        }
        new CountDownLatch(1).await();
    }

    private static Distance distance(List<String> arguments) {
        if (!arguments.contains("--far")) {
            return Distance.NONE;
        }
        String last = arguments.get(arguments.size() - 1);
        return last.equals("--far")
                ? Distance.FAR
                : new Distance(Distance.FAR.roundTrip(), Duration.ofSeconds(Long.parseLong(last)));
    }

    private static String words(URI uri, ContainerDroplets machines) {
        String words = """
                DigitalOcean is at %s until you press Ctrl-C; its droplets are containers, labelled nonet.cluster=%s.
                In another terminal:

                  export DIGITALOCEAN_API_URL=%s DIGITALOCEAN_TOKEN=%s
                  export NONET_OPERATOR=%s NONET_DROPLET_BINARIES=upload
                  ./nonet up --on digitalocean --region sgp1""";
        return words.formatted(uri, machines.name(), uri, FakeDigitalOcean.TOKEN, machines.operatorAddress());
    }
}

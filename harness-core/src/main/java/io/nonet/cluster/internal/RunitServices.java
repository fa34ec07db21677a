package io.nonet.cluster.internal;

import io.nonet.cluster.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Controls services that runit supervises, by its command {@code sv}. */
record RunitServices(CommandRunner machine) implements ServiceControl {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    /** How long {@code sv} waits for a service to end. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(15);

    /** How long to wait for a Nomad client that drains before it ends. It is {@code DefaultTimeoutStopSec} of systemd, which the vendor's unit keeps. */
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(90);

    /** Prints each service that is frozen or down, then resumes and starts it. Also those that are no {@link Service}. */
    private static final String REVIVE = """
            for service in SERVICES; do
                folder=/etc/service/$service
                rm -f $folder/down
                /usr/local/lib/nonet/wait-for supervisor $service || exit 1
                # Without a number it would be /proc/stat, of the whole machine.
                pid=$(cat $folder/supervise/pid)
                case ${pid:+$(cut -d ' ' -f 3 /proc/$pid/stat 2>/dev/null)} in
                    T) echo $service frozen ;;
                    ''|Z|X) echo $service down ;;
                esac
                sv cont $folder >/dev/null && sv up $folder >/dev/null || exit 1
            done
            for folder in /etc/service/*; do
                case ${folder##*/} in KNOWN) ;; *) sv cont $folder >/dev/null; sv up $folder >/dev/null ;; esac
            done
            true
            """;

    /**
     * Kills a process that does not end, as systemd does: a Nomad server may hang if it stops just after its links were cut. The supervisor
     * then starts a new process, for which the script waits up to 3 s.
     */
    private static final String RESTART = """
            pid() { cat /etc/service/%1$s/supervise/pid; }
            old=$(pid)
            sv -w %2$s restart /etc/service/%1$s && exit
            sv kill /etc/service/%1$s
            for wait in $(seq 30); do
                [ "$(pid)" = "$old" ] || exit 0
                sleep 0.1
            done
            exit 1
            """;

    @Override
    public void start(Service service) {
        // Waits for the supervisor, which may not run yet if the machine has just started.
        run(
                "rm -f /etc/service/%1$s/down && /usr/local/lib/nonet/wait-for supervisor %1$s"
                        + " && sv up /etc/service/%1$s",
                service);
    }

    @Override
    public void stop(Service service) {
        end(
                "sv -w %2$s down /etc/service/%1$s || { sv kill /etc/service/%1$s && sv -w %2$s down /etc/service/%1$s; }",
                service, "stop");
    }

    @Override
    public void kill(Service service) {
        run("sv kill /etc/service/%1$s", service);
    }

    @Override
    public void killAndKeepDown(Service service) {
        // "once" comes first, so that the supervisor does not restart the killed service. sv itself looks only every
        // 420 ms.
        run(
                "sv once /etc/service/%1$s && sv kill /etc/service/%1$s"
                        + " && for look in $(seq 40); do [ -s /etc/service/%1$s/supervise/pid ] || break; sleep 0.01; done && sv -w %2$s down /etc/service/%1$s >/dev/null",
                service);
    }

    @Override
    public void pause(Service service) {
        run("sv pause /etc/service/%1$s", service);
    }

    @Override
    public void resume(Service service) {
        run("sv cont /etc/service/%1$s", service);
    }

    @Override
    public Map<Service, String> revive(List<Service> services) {
        String known = Stream.of(Service.values()).map(Service::label).collect(Collectors.joining("|"));
        String labels = services.stream().map(Service::label).collect(Collectors.joining(" "));
        List<String> command =
                List.of("sh", "-c", REVIVE.replace("SERVICES", labels).replace("KNOWN", known));
        String printed = machine.run(LIMIT, "cannot start or resume services " + labels, command);
        List<String> lines = printed.lines().toList();
        return services.stream()
                .flatMap(service -> Stream.of("down", "frozen")
                        .filter(state -> lines.contains(service.label() + " " + state))
                        .map(state -> Map.entry(service, state)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public void restart(Service service) {
        end(RESTART, service, "restart");
    }

    /** Runs a script that lets the service's process end. It goes by the files, since the agent may not answer. */
    private void end(String script, Service service, String verb) {
        boolean mayDrain = service == Service.NOMAD;
        // In the same command, so that several nodes get their signals at the same time.
        String wait = mayDrain
                ? "$(grep -rqs drain_on_shutdown /etc/nomad.d && echo %s || echo %s)"
                        .formatted(seconds(DRAIN_LIMIT), seconds(STOP_LIMIT))
                : seconds(STOP_LIMIT);
        machine.run(
                (mayDrain ? DRAIN_LIMIT : STOP_LIMIT).plusSeconds(5),
                "service " + service.label() + " does not " + verb,
                List.of("sh", "-c", script.formatted(service.label(), wait)));
    }

    @Override
    public boolean isPaused(Service service) {
        // Not sv status: that says what runit was told to do, not the state of the process.
        return shell("cut -d ' ' -f 3 /proc/$(cat /etc/service/%1$s/supervise/pid)/stat", service)
                .equals("T");
    }

    @Override
    public String processId(Service service) {
        return shell("cat /etc/service/%1$s/supervise/pid", service);
    }

    @Override
    public String status(Service service) {
        return shell("sv status /etc/service/%1$s", service);
    }

    private String shell(String script, Service service) {
        List<String> command = List.of("sh", "-c", command(script, service));
        return machine.exec(LIMIT, command).stdout().strip();
    }

    private void run(String script, Service service) {
        String command = command(script, service);
        machine.run(LIMIT, "service " + service.label() + ": '" + command + "' fails", List.of("sh", "-c", command));
    }

    private String command(String script, Service service) {
        return script.formatted(service.label(), seconds(STOP_LIMIT));
    }

    private String seconds(Duration limit) {
        return Long.toString(machine.hostSpeed().stretch(limit).toSeconds());
    }
}

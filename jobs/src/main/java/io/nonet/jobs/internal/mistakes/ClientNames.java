package io.nonet.jobs.internal.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.support.internal.VisibleText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds misspelt names in a job that Nomad's servers accept and only a client looks up, such as those of signals. Plugins can add names, so
 * only a near miss of a known name is reported.
 */
final class ClientNames {
    /** {@code SignalLookup} of consul-template on Unix, with the two that only older versions have. */
    static final List<String> SIGNALS = words("""
        SIGNULL SIGABRT SIGALRM SIGBUS SIGCHLD SIGCONT SIGFPE SIGHUP SIGILL SIGINT SIGIO SIGIOT SIGKILL SIGPIPE SIGPROF SIGQUIT SIGSEGV
        SIGSTOP SIGSYS SIGTERM SIGTRAP SIGTSTP SIGTTIN SIGTTOU SIGURG SIGUSR1 SIGUSR2 SIGWINCH SIGXCPU SIGXFSZ""");

    private static final List<String> MOUNTS = words("bind volume tmpfs");
    private static final List<String> NETWORKS = words("host bridge none");
    private static final List<String> LOGGERS =
            words("json-file local journald syslog fluentd gelf awslogs splunk gcplogs none");
    private static final List<String> SCHEMES = words("https http git hg s3 gcs");

    private final JsonNode job;
    private final List<Obstacle> found = new ArrayList<>();

    private ClientNames(JsonNode job) {
        this.job = job;
    }

    private static List<String> words(String text) {
        return List.of(text.split("\\s+", -1));
    }

    /** Nomad places a task only on a client that has all its signals. */
    static List<Obstacle> signalsIn(GroupBlock group, JsonNode job) {
        ClientNames names = new ClientNames(job);
        tasks(group).forEach((name, block) -> names.checkSignals(block, name));
        return names.found;
    }

    /** Returns the mistakes that stand-ins would hide. */
    static List<Obstacle> othersIn(GroupBlock group, JsonNode job) {
        ClientNames names = new ClientNames(job);
        tasks(group).forEach((name, block) -> names.checkTask(block, name));
        group.networks()
                .forEach(network -> names.check(
                        network.origin(), "group " + group.name(), "network mode", network.mode(), NETWORKS));
        return names.found;
    }

    /** Returns the group's tasks, with each {@code sidecar_task}. */
    private static Map<String, Origin> tasks(GroupBlock group) {
        Map<String, Origin> all = new LinkedHashMap<>();
        group.tasks().forEach(task -> all.put("task " + task.name(), task.origin()));
        for (ServiceBlock service : group.services()) {
            Origin block = service.origin();
            service.proxy()
                    .ifPresent(proxy -> all.put(
                            "task " + proxy.taskName(),
                            new Origin(block.pointer() + "/Connect/SidecarTask", block.file(), block.line())));
        }
        return all;
    }

    private void checkSignals(Origin block, String name) {
        JsonNode task = job.at(block.pointer());
        Stream<JsonNode> onChange = task.findParents("ChangeSignal").stream()
                .filter(one -> one.path("ChangeMode").asText().equals("signal"))
                .map(one -> one.path("ChangeSignal"));
        Stream.concat(Stream.of(task.path("KillSignal")), onChange)
                .map(signal -> signal.isTextual() ? signal.asText() : "")
                .filter(signal -> !signal.isEmpty()
                        && !signal.contains(TemplateValues.PLACEHOLDER)
                        && !SIGNALS.contains(signal.toUpperCase(Locale.ROOT)))
                .forEach(signal -> unknown(block, name, "signal", signal, SIGNALS));
    }

    private void checkTask(Origin block, String name) {
        JsonNode task = job.at(block.pointer());
        String driver = task.path("Driver").asText();
        if (block.pointer().endsWith("/SidecarTask")) {
            check(block, name, "driver", driver, DriverOptions.DRIVERS);
        }
        for (JsonNode artifact : task.path("Artifacts")) {
            String[] parts = artifact.path("GetterSource").asText().split("://|::", -1);
            check(block, name, "URL scheme", parts.length > 1 ? parts[0].toLowerCase(Locale.ROOT) : "", SCHEMES);
        }
        if (driver.matches("docker|")) {
            JsonNode config = task.path("Config");
            // A word in capitals is more likely a mark that a script replaces.
            String image = config.path("image").asText();
            if (!image.matches("(?s).*[${\\[<%].*")
                    && (image.contains(" ")
                            || image.replaceFirst("^[^/]*[.:][^/]*/", "").matches("(?s)[^:@]*[A-Z][a-z][^/]*"))) {
                found.add(Obstacle.at(
                        block,
                        name + " has an image whose name has a space or a capital letter, which Docker refuses"));
            }
            check(block, name, "network_mode", config.path("network_mode").asText(), NETWORKS);
            config.path("logging")
                    .forEach(one -> check(
                            block,
                            name,
                            "logging driver",
                            one.path(one.has("type") ? "type" : "driver").asText(),
                            LOGGERS));
            Stream.of("mount", "mounts")
                    .forEach(key -> config.path(key)
                            .forEach(one -> check(
                                    block, name, "mount type", one.path("type").asText(), MOUNTS)));
        }
    }

    private void check(Origin block, String owner, String what, String name, List<String> known) {
        // A network of the user's may be called ghost or node.
        boolean mayBeOwn = what.equals("network_mode") && !name.matches("(?i)[host]{3,4}|b.{4,6}");
        if (!mayBeOwn && Typos.meant(name, known).isPresent()) {
            unknown(block, owner, what, name, known);
        }
    }

    private void unknown(Origin block, String owner, String what, String name, List<String> known) {
        found.add(Obstacle.at(
                block,
                owner + " has the " + what + " \"" + VisibleText.of(name) + "\", which no client knows"
                        + Typos.suggestion(name, known)));
    }
}

package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.ProcessFault;
import io.nonet.client.Json;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Machine;
import io.nonet.cluster.Service;
import io.nonet.scenarios.internal.Task;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.internal.Engines;
import io.nonet.scenarios.workload.internal.Engines.Secret;
import io.nonet.scenarios.workload.internal.SecretRead;
import io.nonet.scenarios.workload.internal.TemplateData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Disturbances of the secrets that running tasks have from their templates. Both need {@link ShortVaultTimers}. */
final class RenderedSecrets {
    /** A lease, and 13 attempts, in each of which Vault's client library tries three times within 4.5 s; and a margin. */
    private static final Duration TO_GIVE_UP = Duration.ofSeconds(80);

    private static final Duration USUAL_SPLAY = Duration.ofSeconds(5);
    private static final Pattern LOOKS_SECRET = Pattern.compile("(?i)pass|pw|secret|token|key");

    private final Stage stage;
    private final List<Group> groups;
    private final List<Reader> readers = new ArrayList<>();

    /** A running task, and a key-value secret that one of its templates reads. */
    private record Reader(Job job, Task task, SecretRead read, Secret secret) {
        Machine client() {
            return job.running.cluster().machine(task.allocation().nodeName());
        }

        boolean hasNewEvent(String words) {
            return task.reload().state().events().stream()
                    .anyMatch(event -> !task.state().events().contains(event)
                            && event.displayMessage().contains(words));
        }
    }

    private RenderedSecrets(Stage stage) {
        this.stage = stage;
        this.groups = stage.aimAt(Group::usesVault);
        Engines engines = new Engines(stage.cluster.vault().client().mounts());
        for (Group group : groups) {
            stage.hits(group);
            Job job = stage.jobs.of(group);
            job.running.running().stream()
                    .filter(group::has)
                    .flatMap(one -> Task.of(job.running.nomad(), one.id()).stream())
                    .filter(task -> task.state().state().equals("running"))
                    .forEach(task -> group.tasks()
                            .filter(json -> text(json, "Name").equals(task.name()))
                            .flatMap(json -> SecretRead.of(job.spec(), group.json, json).stream())
                            .filter(read -> !read.template.path("Once").asBoolean())
                            .forEach(read -> engines.find(read)
                                    .ifPresent(secret -> readers.add(new Reader(job, task, read, secret)))));
        }
    }

    static void loseVault(Stage stage) {
        new RenderedSecrets(stage).loseVault();
    }

    static void change(Stage stage) {
        new RenderedSecrets(stage).change();
    }

    private void loseVault() {
        String node = stage.cluster.vault().machine().node().name();
        Predicate<Reader> gaveUp = reader -> reader.hasNewEvent("Template failed");
        stage.withFault(new ProcessFault(node, Service.VAULT, ProcessFault.Action.KILL), () -> {
            // One task that fails ends the others of its allocation.
            stage.waits.until(
                    "templates have used up their retries",
                    TO_GIVE_UP,
                    Waits.that(() -> !readers.isEmpty()
                            && readers.stream()
                                    .allMatch(reader -> gaveUp.test(reader)
                                            || reader.task()
                                                    .reload()
                                                    .allocation()
                                                    .isEnded())));
            forEachJob((job, own) -> {
                if (own.stream().anyMatch(gaveUp)) {
                    stage.found(
                            job,
                            Findings.failure(
                                    "template-gave-up",
                                    "Nomad killed "
                                            + Words.some(own.stream()
                                                    .filter(gaveUp)
                                                    .map(reader -> reader.task().description())
                                                    .distinct()
                                                    .toList())
                                            + ", since a template could not read its secret again, and no replacement starts without Vault. Let the clients retry for ever, by client { template { vault_retry { attempts = 0 } } } in their configuration."));
                } else if (own.isEmpty() || !own.stream().allMatch(this::outlasts)) {
                    notShown(
                            job,
                            own.isEmpty()
                                    ? "no running task has a template with a key-value secret at a fixed path, and other leases and tokens last longer"
                                    : "its templates have not used up their retries; a block template in your clients' configuration keeps its own timers, so use --hold 7m");
                }
            });
        });
    }

    /** Nomad does not watch the templates of a task if none of them has to tell it of a change. */
    private boolean outlasts(Reader reader) {
        boolean isWatched = groups.stream()
                .filter(group -> group.has(reader.task().allocation()))
                .flatMap(Group::tasks)
                .filter(task -> text(task, "Name").equals(reader.task().name()))
                .flatMap(task -> task.path("Templates").valueStream())
                .anyMatch(template -> !text(template, "ChangeMode").equals("noop"));
        JsonNode attempts = stage.cluster
                .nomad(reader.client().node())
                .agent()
                .configuration()
                .at("/Client/TemplateConfig/VaultRetry/Attempts");
        return ShortVaultTimers.failedReads(reader.client()) > 0 && (!isWatched || attempts.asInt(-1) == 0);
    }

    private void change() {
        Map<Reader, String> before = new HashMap<>();
        readers.forEach(reader -> before.put(reader, rendered(reader)));
        List<Reader> affected = new ArrayList<>();
        readers.stream()
                .collect(Collectors.groupingBy(Reader::secret, LinkedHashMap::new, Collectors.toList()))
                .forEach((secret, own) -> affected.addAll(change(secret, own)));
        Set<Reader> reached = new HashSet<>();
        Duration limit = affected.stream()
                .map(reader -> reader.read().template)
                .map(template -> Duration.ofNanos(template.path("Splay").asLong(USUAL_SPLAY.toNanos())
                        + template.at("/Wait/Min").asLong()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .plus(ShortVaultTimers.LEASE)
                .plus(Polling.SOON);
        stage.waits.until("the tasks have the new values", limit, Waits.that(() -> {
            affected.stream()
                    .filter(reader -> !reached.contains(reader))
                    .filter(reader -> isTold(reader)
                            ? reader.hasNewEvent("Template")
                            : !rendered(reader).equals(before.get(reader)))
                    .forEach(reached::add);
            return reached.containsAll(affected);
        }));
        // A task that is told to restart goes on for its shutdown_delay.
        stage.waits.until("the tasks that restart have ended", Waits.RECOVERY, Waits.that(() -> reached.stream()
                .noneMatch(reader -> reader.task().reload().events().stream()
                        .reduce("", (earlier, later) -> later)
                        .matches("Restart Signaled|Waiting for shutdown delay"))));
        stage.hold();
        forEachJob((job, own) -> {
            if (own.stream().noneMatch(reached::contains)) {
                notShown(job, "no template of a running task was seen to render a changed key-value secret");
            }
            own.stream()
                    .filter(reader -> reached.contains(reader) && !isTold(reader))
                    .forEach(reader -> stage.found(
                            job,
                            Findings.note(
                                    "stale-secret",
                                    "The template " + text(reader.read().template, "DestPath")
                                            + " has change_mode = \"noop\": task "
                                            + reader.task().name()
                                            + " keeps the old value unless it reads the file again.")));
        });
    }

    private static boolean isTold(Reader reader) {
        return !text(reader.read().template, "ChangeMode").equals("noop");
    }

    /** Changes one value that templates use, if possible a password. Returns those who use it. */
    private List<Reader> change(Secret secret, List<Reader> own) {
        VaultClient vault = stage.cluster.vault().client();
        ObjectNode values = secret.read(vault).orElseGet(Json::object);
        Function<String, List<Reader>> users = key -> own.stream()
                .filter(reader -> {
                    ObjectNode named = reader.read().placeholders(secret.version());
                    return named.has(key) || named.isEmpty() || named.has(TemplateData.PLACEHOLDER);
                })
                .toList();
        Optional<String> chosen = values.propertyStream()
                .filter(entry -> entry.getValue().isTextual()
                        && !other(entry.getValue().asText())
                                .equals(entry.getValue().asText()))
                .map(Map.Entry::getKey)
                .filter(key -> !users.apply(key).isEmpty())
                .min(Comparator.comparing(key -> !LOOKS_SECRET.matcher(key).find()));
        chosen.ifPresent(key -> {
            String value = other(text(values, key));
            if (!stage.cluster.timeline().redaction().apply(text(values, key)).equals(text(values, key))) {
                stage.cluster.timeline().keepSecret(List.of(value));
            }
            stage.story.step("change " + secret + "/" + key, () -> secret.write(vault, values.put(key, value)));
            stage.tookEffect(secret + "/" + key + " was changed");
            users.apply(key)
                    .forEach(reader -> stage.found(
                            reader.job(),
                            Findings.note(
                                    "changed-value",
                                    "Nonet changed one character of " + secret + "/" + key
                                            + ". Whatever checks that value has not learnt it.")));
        });
        return chosen.map(users).orElse(List.of());
    }

    /** A value of the same form. One that has a structure, such as a certificate or JSON, stays or only gets white space. */
    static String other(String value) {
        if (value.matches("(?s)[{\\[].*|.*\n.*")) {
            return value + "\n";
        }
        Matcher last = Pattern.compile("[A-Za-z0-9](?=[^A-Za-z0-9]*$)").matcher(value);
        return value.matches("true|false")
                ? value
                : last.replaceFirst(found -> switch (found.group()) {
                    case "1" -> "2";
                    case "a" -> "f";
                    default -> found.group().matches("\\d") ? "1" : "a";
                });
    }

    /** When the template's file was written. */
    private static String rendered(Reader reader) {
        String name =
                text(reader.read().template, "DestPath").replaceFirst(".*/", "").replaceAll("\\$\\{[^}]*}", "*");
        String folder = "/var/lib/nomad/alloc/" + reader.task().allocation().id() + "/";
        return reader.client()
                .exec(
                        Polling.SOON,
                        List.of(
                                "find",
                                folder + reader.task().name(),
                                folder + "alloc",
                                "-name",
                                "usr",
                                "-prune",
                                "-o",
                                "-name",
                                name,
                                "-printf",
                                "%T@"))
                .stdout();
    }

    private void forEachJob(BiConsumer<Job, List<Reader>> action) {
        groups.stream().map(stage.jobs::of).distinct().forEach(job -> {
            stage.found(job, Findings.note("short-timers", ShortVaultTimers.NOTE));
            action.accept(
                    job,
                    readers.stream().filter(reader -> reader.job().equals(job)).toList());
        });
    }

    private void notShown(Job job, String why) {
        stage.found(job, Findings.note(Findings.NOT_SHOWN, "Not shown for job " + job.id() + ": " + why + "."));
    }
}

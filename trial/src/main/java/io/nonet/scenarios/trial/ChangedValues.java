package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.Json;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.consul.KeyValues;
import io.nonet.client.nomad.Variable;
import io.nonet.client.nomad.Variables;
import io.nonet.client.vault.VaultClient;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.internal.Engines;
import io.nonet.scenarios.workload.internal.Engines.Secret;
import io.nonet.scenarios.workload.internal.SecretRead;
import io.nonet.scenarios.workload.internal.TemplateData;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Changes what templates read, and waits until their tasks are told. The old values return after the verdict. */
final class ChangedValues {
    private static final Duration USUAL_SPLAY = Duration.ofSeconds(5);
    private static final Pattern LOOKS_SECRET = Pattern.compile("(?i)pass|pw|secret|token|key");

    /** The function, its path, and a default. */
    private static final Pattern READ = Pattern.compile(
            "(?<![\\w.$\"`])(key|keyOrDefault|ls|safeLs|tree|safeTree|nomadVar)\\s+[\"`]/?([^\"`@]+)[^\"`]*[\"`](?:\\s+[\"`]([^\"`]*))?");

    private final Stage stage;
    private final List<Group> groups;
    private final List<LiveTemplate> templates;

    /** The templates that use a changed value, each with when it was rendered before. */
    private final Map<LiveTemplate, String> affected = new HashMap<>();

    private ChangedValues(Stage stage, Predicate<Group> which) {
        this.stage = stage;
        this.groups = stage.aimAt(which);
        this.templates = LiveTemplate.in(stage, groups);
    }

    static boolean readsSecrets(Group group) {
        return group.tasks().anyMatch(task -> !SecretRead.of(task).isEmpty());
    }

    static boolean readsKeys(Group group) {
        return group.tasks()
                .flatMap(task -> task.path("Templates").valueStream())
                .flatMap(ChangedValues::reads)
                .findAny()
                .isPresent();
    }

    private static Stream<MatchResult> reads(JsonNode template) {
        return Lookup.actions(template).stream()
                .flatMap(action -> READ.matcher(action).results());
    }

    /** Needs {@link ShortTimers}. */
    static void ofSecrets(Stage stage) {
        new ChangedValues(stage, ChangedValues::readsSecrets).changeSecrets();
    }

    static void ofKeys(Stage stage) {
        new ChangedValues(stage, ChangedValues::readsKeys).changeKeys();
    }

    private void changeSecrets() {
        VaultClient vault = stage.cluster.vault().client();
        Engines engines = new Engines(vault.mounts());
        for (Secret secret : templates.stream()
                .flatMap(one -> one.secrets(engines).stream())
                .map(Map.Entry::getKey)
                .distinct()
                .toList()) {
            ObjectNode values = secret.read(vault).orElseGet(Json::object);
            Function<String, List<LiveTemplate>> users = key -> templates.stream()
                    .filter(one -> one.secrets(engines).stream()
                            .filter(read -> read.getKey().equals(secret))
                            .map(read -> read.getValue().placeholders(secret.version()))
                            .anyMatch(
                                    named -> named.has(key) || named.isEmpty() || named.has(TemplateData.PLACEHOLDER)))
                    .toList();
            values.propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(key ->
                            values.path(key).isTextual() && !users.apply(key).isEmpty())
                    .min(Comparator.comparing(key -> !LOOKS_SECRET.matcher(key).find()))
                    .ifPresent(key -> change(
                            secret + "/" + key,
                            text(values, key),
                            users.apply(key),
                            value -> secret.write(vault, values.put(key, value))));
        }
        groups.forEach(group -> stage.found(stage.jobs.of(group), Findings.note("short-timers", ShortTimers.OF_VAULT)));
        await();
    }

    /** One value for each template: each further one is more likely to break the application. */
    private void changeKeys() {
        for (LiveTemplate template : templates) {
            for (MatchResult read : reads(template.json()).toList()) {
                if (!affected.containsKey(template)) {
                    List<LiveTemplate> users = templates.stream()
                            .filter(one -> reads(one.json())
                                    .anyMatch(other -> other.group(2).equals(read.group(2))))
                            .toList();
                    if (read.group(1).equals("nomadVar")) {
                        changeVariable(template, read.group(2), users);
                    } else if (stage.cluster.topology().hasConsul()) {
                        changeKey(read, users);
                    }
                }
            }
        }
        await();
    }

    private void changeKey(MatchResult read, List<LiveTemplate> users) {
        KeyValues keys = stage.cluster.consul().kv();
        Optional<String> path = read.group(1).startsWith("key")
                ? Optional.of(read.group(2))
                : keys.keys(read.group(2)).stream()
                        .filter(key -> !key.endsWith("/"))
                        .findFirst();
        path.ifPresent(key -> {
            Optional<String> stored = keys.get(key).map(KeyValue::text);
            stored.or(() -> Optional.ofNullable(read.group(3)))
                    .ifPresent(old -> change("the key " + key, old, users, value -> {
                        if (stored.isEmpty() && value.equals(old)) {
                            keys.delete(key);
                        } else {
                            keys.put(key, value);
                        }
                    }));
        });
    }

    private void changeVariable(LiveTemplate template, String path, List<LiveTemplate> users) {
        Variables variables = template.job().running.nomad().variables();
        Map<String, String> items =
                new TreeMap<>(variables.read(path).map(Variable::items).orElse(Map.of()));
        BiPredicate<LiveTemplate, String> names = (one, item) -> Lookup.actions(one.json()).stream()
                .anyMatch(action -> action.contains("." + item) || action.contains('"' + item + '"'));
        items.keySet().stream()
                .min(Comparator.comparing(item -> !names.test(template, item)))
                .ifPresent(item -> change(
                        "the variable " + path + "/" + item,
                        requireNonNull(items.get(item)),
                        users.stream()
                                .filter(one -> names.test(one, item) || !names.test(template, item))
                                .toList(),
                        value -> {
                            items.put(item, value);
                            variables.put(path, items);
                        }));
    }

    private void change(String what, String old, List<LiveTemplate> users, Consumer<String> write) {
        Timeline timeline = stage.cluster.timeline();
        String value = other(old);
        if (!timeline.redaction().apply(old).equals(old)) {
            timeline.keepSecret(List.of(value));
        }
        users.forEach(one -> affected.computeIfAbsent(one, LiveTemplate::rendered));
        stage.story.step("change " + what, () -> write.accept(value));
        stage.toUndo.push(() -> write.accept(old));
        stage.tookEffect(what + " was changed");
        users.forEach(one -> stage.found(
                one.job(),
                Findings.note(
                        "changed-value",
                        "Nonet changed " + what + " slightly. Whatever checks that value has not learnt it.")));
    }

    /** A value of the same form. One that has a structure, such as a certificate or JSON, only gets white space. */
    static String other(String value) {
        if (value.matches("true|false")) {
            return String.valueOf(value.equals("false"));
        }
        if (value.matches("(?s)[{\\[].*|.*\n.*")) {
            return value + "\n";
        }
        Matcher last = Pattern.compile(
                        value.matches("\\d+\\p{Alpha}{1,3}") ? "\\d(?=\\D*$)" : "\\p{Alnum}(?=\\P{Alnum}*$)")
                .matcher(value);
        return !last.find()
                ? value + "1"
                : last.replaceFirst(found -> switch (found.group()) {
                    case "1" -> "2";
                    case "a" -> "f";
                    default -> found.group().matches("\\d") ? "1" : "a";
                });
    }

    private void await() {
        Set<LiveTemplate> reached = new HashSet<>();
        Duration limit = affected.keySet().stream()
                .map(one -> Duration.ofNanos(one.json().path("Splay").asLong(USUAL_SPLAY.toNanos())
                        + one.json().at("/Wait/Min").asLong()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .plus(ShortTimers.LEASE)
                .plus(Polling.SOON);
        stage.waits.until("the tasks have the new values", limit, Waits.that(() -> {
            affected.forEach((one, before) -> {
                if (!reached.contains(one)
                        && (one.tellsItsTask()
                                ? one.hasNewEvent("Template")
                                : !one.rendered().equals(before))) {
                    reached.add(one);
                }
            });
            return reached.size() == affected.size();
        }));
        // A task that is told to restart goes on for its shutdown_delay.
        stage.waits.until("the tasks that restart have ended", Waits.RECOVERY, Waits.that(() -> reached.stream()
                .noneMatch(one -> one.task().reload().events().stream()
                        .reduce("", (earlier, later) -> later)
                        .matches("Restart Signaled|Waiting for shutdown delay"))));
        stage.hold();
        groups.stream()
                .map(stage.jobs::of)
                .filter(job -> reached.stream().noneMatch(one -> one.job().equals(job)))
                .forEach(
                        job -> stage.notShown(job, "no template of a running task was seen to render a changed value"));
        reached.stream()
                .filter(one -> !one.tellsItsTask())
                .forEach(one -> stage.found(
                        one.job(),
                        Findings.note(
                                "stale-value",
                                "The template " + text(one.json(), "DestPath") + " has change_mode = \"noop\": task "
                                        + one.task().name() + " keeps the old value unless it reads the file again.")));
    }
}

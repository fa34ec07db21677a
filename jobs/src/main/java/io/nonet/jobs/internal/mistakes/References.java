package io.nonet.jobs.internal.mistakes;

import static io.nonet.client.internal.JsonNodes.forEachField;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.edit.LeftOutValues;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.outline.BlockLines;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.jobs.internal.values.Texts;
import io.nonet.support.internal.VisibleText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds references in a job to things that do not exist, such as ports, variables and files, in one walk over all its texts. It needs the
 * job before stand-ins have replaced anything, and with its {@link LeftOutValues}.
 *
 * <p>Outside a driver's settings, Nomad leaves an unknown <code>${NAME}</code> as it is, and reports nothing ({@code ReplaceEnv} in {@code
 * helper/args/args.go}).
 */
public final class References {
    private static final Pattern PORT =
            Pattern.compile("((?<!\\$)\\$\\{)?\\b(NOMAD_(?:HOST_|ALLOC_)?(?:PORT|ADDR|IP|IPv[46])_([\\w-]+))(})?");
    private static final Pattern SECRET = Pattern.compile("(?<!\\$)\\$\\{(secret\\.([\\w-]+)\\.[\\w.-]+)}");

    /** A comment, or a line that may provide for a variable without a value, or computes its name. */
    private static final Pattern GUARDED = Pattern.compile(
            "^\\s*+(#|//|;)|/\\*|\\b(if|or|with)\\s|\\|\\||\\?\\?|[dD]efault\\s|\\{NOMAD_\\w++[-:=+]|NOMAD_\\w++(?<=_)");

    private static final Pattern WITHOUT_VALUE = Pattern.compile("(NOMAD_[\\w-]+), which has no value");

    private static final String TEMPLATE = "Templates.EmbeddedTmpl";

    private final List<Obstacle> mistakes = new ArrayList<>();
    private final Set<String> caveats = new LinkedHashSet<>();
    private final Map<String, Boolean> portVariables = new TreeMap<>();
    private final List<Text> texts = new ArrayList<>();
    private final JobModel job;
    private final BlockLines lines;
    private final String source;

    /** @param path its block and its key, as in the JSON or as in a {@link LeftOutValues.Value} */
    private record Text(Origin origin, String path, String value) {}

    /** @param source the text of the job's file */
    public References(JobSpec spec, String source) {
        JsonNode json = spec.json();
        this.job = JobReader.read(spec);
        this.lines = BlockLines.of(json, source);
        this.source = source;
        collect(JsonPointer.empty(), "", "", json);
        for (Text text : texts) {
            // Only people read these.
            if (!text.path.matches("(?i)(ui|links?)\\..*|checks?\\.notes")) {
                checkPortVariables(text);
                checkSecrets(text);
                checkName(text);
            }
        }
    }

    /** What makes the job wrong. Each begins with its line. */
    public List<Obstacle> mistakes() {
        return new ObstacleList(mistakes).all();
    }

    /** What may do no harm, such as a variable without a value that only the application reads. */
    public List<String> caveats() {
        return List.copyOf(caveats);
    }

    /** The variables without a value among {@linkplain #caveats such texts}. The texts are all that is kept of them. */
    public static List<String> withoutValue(List<String> caveats) {
        return caveats.stream()
                .flatMap(text -> WITHOUT_VALUE.matcher(text).results())
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    /** Tells for each variable, such as {@code NOMAD_PORT_http in group web}, whether it has a value. */
    public Map<String, Boolean> portVariables() {
        return Collections.unmodifiableMap(portVariables);
    }

    private void collect(JsonPointer at, String block, String key, JsonNode json) {
        Optional<LeftOutValues.Value> leftOut = LeftOutValues.Value.of(json);
        if (leftOut.isPresent()) {
            LeftOutValues.Value setting = leftOut.get();
            Texts.in(setting.json())
                    .forEach(value ->
                            texts.add(new Text(new Origin(at.toString(), "", setting.line()), setting.path(), value)));
        } else if (json.isTextual()) {
            add(at, block + "." + key, json.asText());
        } else if (json.isArray()) {
            IntStream.range(0, json.size()).forEach(i -> collect(at.appendIndex(i), block, key, json.get(i)));
        } else {
            forEachField(json, (name, value) -> {
                if (key.matches("Env|Meta|CanaryMeta|Header|labels|port_map")) {
                    add(at.appendProperty(name), key, name);
                }
                collect(at.appendProperty(name), key, name, value);
            });
        }
    }

    private void add(JsonPointer at, String path, String value) {
        texts.add(new Text(new Origin(at.toString(), "", lines.line(at.toString())), path, value));
    }

    private void checkPortVariables(Text text) {
        for (String line : text.value.lines().toList()) {
            for (MatchResult use : PORT.matcher(line).results().toList()) {
                String variable = use.group(2);
                String label = use.group(3);
                boolean isInterpolated = use.group(1) != null && use.group(4) != null;
                // For a shell, a hyphen ends the name.
                boolean exists = hasPort(text, label)
                        || (line.startsWith("$", use.start() - 1) && hasPort(text, label.replaceFirst("-.*", "")))
                        || setsItself(text, variable);
                portVariables.merge(variable + " in " + groupName(text), exists, Boolean::logicalAnd);
                if (exists) {
                    continue;
                }
                if (isInterpolated && !isForTheApplication(text)) {
                    wrong(text, "is given " + missingPort(text, label));
                } else if (!GUARDED.matcher(line).find()) {
                    caveats.add(text.origin.locate("whether " + owner(text) + " needs " + variable
                            + ", which has no value: " + groupName(text) + " has no such port"));
                }
            }
        }
    }

    /** Jobs that work often have a leftover there. */
    private static boolean isForTheApplication(Text text) {
        return text.path.equals(TEMPLATE)
                || text.origin.pointer().matches("(?s)(/TaskGroups/\\d+(/Tasks/\\d+)?)?/(Env|Meta)/.*");
    }

    private boolean hasPort(Text text, String label) {
        return groups(text).anyMatch(group -> new PortLabels(group).hasVariable(label))
                || visible(text, "port_map", "SidecarService.Port")
                        .map(PortLabels::inVariable)
                        .anyMatch(PortLabels.inVariable(label)::equals);
    }

    private boolean setsItself(Text text, String variable) {
        Pattern assignment = Pattern.compile("(?<![\\w${])" + Pattern.quote(variable) + " *=");
        return visible(text, "Env").anyMatch(variable::equals)
                || visible(text, TEMPLATE).anyMatch(assignment.asPredicate());
    }

    /** Nomad does not interpolate the text of a template. What the file escapes is meant for the application, too. */
    private void checkSecrets(Text text) {
        if (text.path.equals(TEMPLATE)) {
            return;
        }
        for (MatchResult use : SECRET.matcher(text.value).results().toList()) {
            List<String> names = visible(text, "Secrets.Name", "secret").toList();
            if (!names.contains(use.group(2))
                    && !source.contains("$" + use.group())
                    && !setsItself(text, use.group(1))) {
                wrong(
                        text,
                        "uses " + use.group() + ", but has no block secret \"" + use.group(2) + "\""
                                + Typos.suggestion(use.group(2), names));
            }
        }
    }

    /** The settings whose whole value names something, and that no Nomad validates here. */
    private void checkName(Text text) {
        String name = text.value;
        if (name.isEmpty() || name.contains("${") || name.contains(TemplateValues.PLACEHOLDER)) {
            return;
        }
        switch (text.path) {
            case "Paths.ListenerPort", "Path.ListenerPort" -> checkLabel(text, "exposes a path on ");
            case "transparent_proxy.exclude_inbound_ports" -> {
                checkLabel(text, "excludes from its transparent proxy ");
                // transparentProxyPortLabelValidate in nomad/job_endpoint_hook_connect.go
                if (groups(text)
                        .flatMap(group -> group.ports().stream())
                        .anyMatch(port -> port.label().equals(name) && !port.isStatic())) {
                    caveats.add(text.origin.locate("whether Nomad accepts \"" + name
                            + "\" in exclude_inbound_ports: its source allows only numbers and static ports"));
                }
            }
            case "volume_mount.volume" -> {
                List<String> volumes = groups(text)
                        .flatMap(group -> group.volumes().stream())
                        .map(GroupBlock.Volume::name)
                        .toList();
                if (!volumes.contains(name)) {
                    wrong(
                            text,
                            "has no volume \"" + name + "\" for its sidecar task" + Typos.suggestion(name, volumes));
                }
            }
            case "identity.change_signal" -> {
                if (!ClientNames.SIGNALS.contains(name.toUpperCase(Locale.ROOT))) {
                    wrong(
                            text,
                            "has the signal \"" + name + "\", which no client knows"
                                    + Typos.suggestion(name, ClientNames.SIGNALS));
                }
            }
            case "secret.provider" -> {
                if (name.equals("vault")
                        && task(text)
                                .map(Stream::of)
                                .orElseGet(() -> groups(text).flatMap(group -> group.tasks().stream()))
                                .noneMatch(TaskBlock::usesVault)) {
                    wrong(text, "has a secret from Vault, but no block vault");
                }
            }
            default -> {}
        }
    }

    private void checkLabel(Text text, String use) {
        if (groups(text).allMatch(group -> new PortLabels(group).lacks(text.value))) {
            wrong(text, use + missingPort(text, text.value));
        }
    }

    /** The values of some settings, except those of other groups and other tasks. A sidecar's port is one of its group. */
    private Stream<String> visible(Text from, String... paths) {
        List<String> wanted = List.of(paths);
        String own = scope(from);
        return texts.stream()
                .filter(other -> wanted.contains(other.path)
                        && (own.startsWith(scope(other)) || scope(other).startsWith(own)))
                .map(Text::value);
    }

    private static String scope(Text text) {
        return text.origin.pointer().replaceFirst("(?s)(/(TaskGroups/\\d+/(Tasks/\\d+/)?)?).*", "$1");
    }

    private Optional<GroupBlock> group(Text text) {
        return job.groups().stream()
                .filter(group -> text.origin.isIn(group.origin()))
                .findFirst();
    }

    /** A text outside the groups is for all. */
    private Stream<GroupBlock> groups(Text text) {
        return group(text).map(Stream::of).orElseGet(job.groups()::stream);
    }

    private Optional<TaskBlock> task(Text text) {
        return job.tasks().stream()
                .filter(task -> text.origin.isIn(task.origin()))
                .findFirst();
    }

    private String groupName(Text text) {
        return group(text).map(group -> "group " + group.name()).orElse("the job");
    }

    private String missingPort(Text text, String label) {
        return group(text)
                .map(group -> new PortLabels(group).words(label))
                .orElse("the port \"" + label + "\", which no group has");
    }

    private String owner(Text text) {
        for (ServiceBlock service : job.allServices()) {
            if (text.origin.isIn(service.origin())) {
                return "service " + service.name();
            }
        }
        return task(text)
                .map(task -> (text.origin.isIn(task.settings().get().origin())
                                ? "the driver \"" + task.driver() + "\" of "
                                : "")
                        + "task " + task.name())
                .orElse(groupName(text));
    }

    private void wrong(Text text, String what) {
        mistakes.add(Obstacle.at(text.origin, VisibleText.of(owner(text) + " " + what)));
    }
}

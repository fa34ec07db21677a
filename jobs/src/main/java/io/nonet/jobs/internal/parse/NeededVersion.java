package io.nonet.jobs.internal.parse;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.jobs.internal.standin.PlaceholderTexts;
import io.nonet.junit.internal.FailureWords;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.JobSetting;
import io.nonet.topology.versions.internal.JobSetting.Kind;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which version of Nomad a job file needs, by {@link JobSetting}. */
public final class NeededVersion {
    private final String file;
    /** The versions of the cluster's Nomad agents. */
    private final List<String> versions;

    /**
     * A setting of the job that not all versions accept.
     *
     * @param what such as {@code ui in job}
     */
    private record Use(VersionRange accepted, Origin block, String what) {
        Use(VersionRange accepted, String what) {
            this(accepted, new Origin("", "", 0), what);
        }
    }

    public NeededVersion(String file, Topology topology) {
        this.file = file;
        this.versions = topology.nodes(Agent.NOMAD).stream()
                .map(node -> topology.versions(node).nomad())
                .distinct()
                .toList();
    }

    /** Nomad's refusal of a file, with the version that it needs if that is another. */
    public JobFileException explain(JobFileException refusal, String hcl) {
        String message = FailureWords.reason(refusal);
        List<Use> uses = new ArrayList<>();
        for (HclOutline.Entry entry : HclOutline.of(mayExplain(message) ? hcl : "")) {
            settings(Kind.BLOCK, Kind.ATTRIBUTE)
                    .filter(setting -> setting.name().equals(entry.name()))
                    .forEach(setting ->
                            uses.add(new Use(setting.versions(), new Origin("", file, entry.line()), words(setting))));
        }
        settings(Kind.VALUE)
                .filter(setting -> message.contains(setting.sign()))
                .forEach(setting -> uses.add(new Use(setting.versions(), setting.name())));
        return needs(uses)
                .<JobFileException>map(needs -> new JobRefusal(needs.changing(text -> message + "\n" + text), refusal))
                .orElse(refusal);
    }

    /**
     * Checks that this version of Nomad can run the job.
     *
     * @throws JobFileException if Nomad would take the job, and never start it
     */
    public void requireFor(JobModel job) {
        List<Use> uses = new ArrayList<>();
        for (TaskBlock task : job.tasks()) {
            task.settings()
                    .get()
                    .names()
                    .forEach(option -> settings(Kind.OPTION)
                            .filter(setting -> setting.name().equals(task.driver() + "." + option))
                            .forEach(setting -> uses.add(new Use(
                                    setting.versions(),
                                    task.settings().get().origin(),
                                    "task " + task.name() + ": " + words(setting)))));
        }
        for (TemplateBlock template : job.templates()) {
            template.content()
                    .get()
                    .syntax()
                    .newerFunctions()
                    .forEach((name, range) -> uses.add(new Use(range, template.origin(), "the function " + name)));
        }
        List<String> datacenters = job.datacenters();
        if (!datacenters.isEmpty() && datacenters.stream().allMatch(name -> name.contains("*"))) {
            uses.add(new Use(new VersionRange(VersionFacts.DATACENTER_WILDCARDS.versions()), "* in datacenters"));
        }
        needs(uses).ifPresent(needs -> {
            throw new JobRefusal(needs);
        });
    }

    /** A warning if a job in JSON has fields that the cluster does not know: Nomad drops them without a word. */
    public Optional<String> dropped(JobSpec spec) {
        Set<String> fields = new HashSet<>();
        addFields("Job", spec.json(), fields);
        List<Use> uses = settings(Kind.BLOCK, Kind.ATTRIBUTE)
                .filter(setting -> fields.contains(setting.sign()))
                .map(setting -> new Use(setting.versions(), setting.sign()))
                .distinct()
                .toList();
        return needs(uses).map(needs -> "The job runs without some of its fields. " + needs.text());
    }

    /** Adds the fields that say something, each after the field that contains it. Nomad prints the others, too. */
    private static boolean addFields(String name, JsonNode json, Set<String> fields) {
        if (json.isValueNode()) {
            return !Set.of("null", "", "false", "0", "default").contains(json.asText());
        }
        boolean saysSomething = false;
        for (JsonNode element : json.isArray() ? json : List.<JsonNode>of()) {
            saysSomething |= addFields(name, element, fields);
        }
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            // Volumes are listed by their names.
            boolean isVolume = name.equals("Volumes") && field.getValue().isObject();
            if (addFields(isVolume ? name : field.getKey(), field.getValue(), fields)) {
                fields.add(name + "." + field.getKey());
                saysSomething = true;
            }
        }
        return saysSomething;
    }

    private static Stream<JobSetting> settings(Kind... kinds) {
        return JobSetting.ALL.stream().filter(setting -> List.of(kinds).contains(setting.kind()));
    }

    /** Which of these the cluster does not accept, and a version that accepts all; empty if the cluster does. */
    private Optional<Obstacle> needs(List<Use> uses) {
        List<Use> refused = uses.stream()
                .filter(use -> !versions.stream().allMatch(use.accepted()::contains))
                .toList();
        if (refused.isEmpty()) {
            return Optional.empty();
        }
        String list = refused.stream()
                .map(use -> "\n  - " + use.block().locate(use.what()) + " needs Nomad " + inWords(use.accepted()))
                .collect(Collectors.joining());
        Optional<String> needed = accepting(uses.stream().map(Use::accepted).toList());
        String remedy = needed.map(version -> PlaceholderTexts.versionChoice(version) + ".")
                .orElse("remove these, or the older settings that newer versions refuse.");
        String text = file + " needs another version of Nomad than " + String.join(" and ", versions) + ":" + list
                + "\n  What to do: " + remedy;
        return Optional.of(Obstacle.of(text)
                .about(refused.stream().map(Use::block).toList())
                .needing(needed));
    }

    /** The oldest release to suggest that is in all these ranges. */
    public static Optional<String> accepting(List<VersionRange> ranges) {
        return VersionFacts.suggestedNomad().stream()
                .filter(version -> ranges.stream().allMatch(range -> range.contains(version)))
                .findFirst();
    }

    public static String inWords(VersionRange range) {
        return range.text().replaceFirst(">= (.*)", "$1 or newer").replace("< ", "older than ");
    }

    private static String words(JobSetting setting) {
        String[] parts = setting.name().split("\\.", -1);
        return parts[1] + (setting.kind() == Kind.OPTION ? " of the driver " : " in ") + parts[0];
    }

    /** Whether Nomad has understood the syntax of a file, and refuses a name in it. */
    public static boolean mayExplain(String error) {
        return error.matches("(?s).*(Unsupported (argument|block type)|Duplicate identity block).*");
    }
}

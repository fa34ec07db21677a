package io.nonet.cli.internal.trial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.SecretMask;
import io.nonet.cli.internal.record.JobCalls;
import io.nonet.cli.internal.record.JobsRecord;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.outline.OwnBuilds;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.observe.Observation.CommandCalled;
import io.nonet.observe.Observation.CommandCalled.Invocation;
import io.nonet.observe.Redaction;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.trial.internal.run.LastingStart.Outcome;
import io.nonet.trial.internal.run.LastingStart.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The jobs of {@code nonet up} as a command that starts them again without the user's repository. It has each job as Nomad has parsed it,
 * and each thing that they need as an option. Values that may be secret are masked.
 */
final class RecordedJobs implements JobsRecord {
    private static final String NEEDS = "recorded needs";

    /** The files that the command reads, by their names. */
    private final Map<String, String> texts = new LinkedHashMap<>();

    /** The user's folders that it reads. */
    private final Set<String> folders = new LinkedHashSet<>();

    private final Redaction redaction;
    private final List<String> stored;
    private final Set<String> options = new LinkedHashSet<>();
    private final List<String> operands = new ArrayList<>();
    private final List<List<Invocation>> invocations = new ArrayList<>();
    private final boolean isReplayable;

    /**
     * Leaves out the jobs that have not changed, unless their needs have.
     *
     * @param files as the user has given them
     * @param stored the values that the cluster's record masks; gets those of the jobs
     */
    public RecordedJobs(
            Cluster cluster,
            ClusterDirectory directory,
            List<JobFile> files,
            List<Outcome> outcomes,
            boolean allowsPrivileged,
            List<String> stored) {
        this.redaction = cluster.timeline().redaction();
        this.stored = stored;
        files.forEach(file -> addNeeds(file.needs()));
        if (allowsPrivileged) {
            options.add("--allow-privileged");
        }
        KeptData memory = KeptData.of(directory);
        List<Object> needs = List.of(options, texts);
        boolean areAsBefore = memory.wasGiven(NEEDS, needs);
        memory.remember(NEEDS, needs);
        outcomes.stream()
                .filter(one -> one.state() != State.REFUSED && !(areAsBefore && one.state() == State.UNCHANGED))
                .forEach(this::addJob);
        isReplayable =
                files.stream().map(file -> file.needs().standIns()).distinct().count() == 1
                        && files.stream()
                                .allMatch(file -> file.needs().dispatch().equals(JobNeeds.NONE.dispatch())
                                        && JobSource.of(file).builds().equals(OwnBuilds.NONE));
    }

    /** Empty if one command cannot start the jobs from the record. */
    @Override
    public Optional<CommandCalled> call() {
        return Optional.of(new CommandCalled(List.of("up"), List.copyOf(options), operands, List.of(), invocations))
                .filter(any -> isReplayable || operands.isEmpty());
    }

    private void addJob(Outcome outcome) {
        AdaptedJob job = outcome.job();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.set("Job", withoutNulls(job.written().json().deepCopy()));
        String name = file(job.spec().id(), ".json", json.toPrettyString() + "\n");
        operands.add(name);
        String wait =
                job.model().isParent() ? JobCalls.RUNS : job.model().isBatch() ? JobCalls.COMPLETES : JobCalls.STAYS;
        if (!outcome.isWell() || outcome.state() == State.PROMOTED) {
            wait = outcome.isWell() ? JobCalls.PROMOTED : JobCalls.FAILS;
        }
        invocations.add(JobCalls.invocation(wait, name));
    }

    private static JsonNode withoutNulls(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.properties().removeIf(field -> field.getValue().isNull());
        }
        json.forEach(RecordedJobs::withoutNulls);
        return json;
    }

    private void addNeeds(JobNeeds needs) {
        if (needs.standIns()) {
            options.add("--stand-ins");
        }
        new TreeMap<>(needs.consulKeys()).forEach((key, value) -> {
            String name = key.replaceFirst("(?s).*/", "").replaceAll("[^\\w.-]", "_") + "=";
            options.add("--key=" + key + "="
                    + redaction.apply(SecretMask.words(List.of(name + value), stored)
                            .get(0)
                            .substring(name.length())));
        });
        addSecrets("--nomad-variable=", needs.nomadVariables());
        addSecrets("--secret=", needs.vault().secrets());
        new TreeMap<>(needs.hostVolumes()).forEach((name, folder) -> {
            if (folder.toString().isEmpty()) {
                options.add("--volume=" + name + "=");
            } else if (folders.add(folder.toString())) {
                addFile("--volume=" + name + "=", folder.toString());
            }
        });
        needs.sharing()
                .forEach((name, kind) ->
                        options.add("--volume-on=" + name + "=" + kind.name().toLowerCase(Locale.ROOT)));
        needs.vault().policies().forEach((name, rules) -> addText("--vault-policy=" + name + "=", ".hcl", rules));
        needs.vault().setUp().ifPresent(script -> addText("--vault-setup=", ".sh", script));
        needs.mesh().entries().values().forEach(entry -> addText("--config-entry=", ".hcl", entry));
        needs.mesh()
                .intentions()
                .forEach(one -> options.add(
                        "--intention=" + one.source() + ":" + one.destination() + (one.allows() ? "" : "=deny")));
    }

    /** Masked as if the user had stored them by hand. */
    private void addSecrets(String option, Map<String, Map<String, String>> byPath) {
        new TreeMap<>(byPath)
                .forEach((path, values) -> new TreeMap<>(values).forEach((key, value) -> {
                    String masked = SecretMask.words(List.of("vault", "kv", "v=" + value), stored)
                            .get(2);
                    options.add(option + path + "/" + key + masked.substring(1));
                }));
    }

    private void addText(String option, String ending, String text) {
        if (!texts.containsValue(redaction.apply(text))) {
            addFile(option, file(option.substring(2, option.length() - 1), ending, text));
        }
    }

    private void addFile(String option, String name) {
        options.add(option + name);
        invocations.add(JobCalls.invocation(JobCalls.READS, name));
    }

    /** Returns its name. */
    private String file(String stem, String ending, String text) {
        String name = redaction.apply(stem).replaceAll("[^\\w-]", "_");
        name += (texts.containsKey(name + ending) ? "-" + texts.size() : "") + ending;
        texts.put(name, redaction.apply(text));
        return name;
    }

    @Override
    public Map<String, String> texts() {
        return texts;
    }

    @Override
    public Set<String> folders() {
        return folders;
    }
}

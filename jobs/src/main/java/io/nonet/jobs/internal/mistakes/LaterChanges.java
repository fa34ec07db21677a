package io.nonet.jobs.internal.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyParts;
import io.nonet.topology.VersionFact;
import io.nonet.topology.VersionFacts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the behaviour that a job relies on and that later versions of Nomad have changed. */
public final class LaterChanges {
    private static final Pattern IMPURE_SPRIG = Pattern.compile(
            "sprig_(date(_in_zone|_modify|InZone|Modify)?|now|htmlDate(InZone)?|rand(AlphaNum|Alpha|Ascii|Numeric|Bytes)|uuidv4|env|expandenv|getHostByName)");

    /** A file there that is not one of Nomad's own, which a log shipper reads. */
    private static final Pattern OWN_LOG =
            Pattern.compile("(/alloc|NOMAD_ALLOC_DIR[\"} ]*)/logs/(?!\\S*(\\*|\\.std(out|err)))\\w");

    /** The first place that meets each. */
    private final Map<VersionFact, Met> found = new LinkedHashMap<>();

    private record Met(Origin block, String what) {}

    public LaterChanges(JobSpec spec, JobModel job) {
        JsonNode json = spec.json();
        for (GroupBlock group : job.groups()) {
            if (job.type().equals("sysbatch")
                    && (json.hasNonNull("Reschedule")
                            || json.at(group.origin().pointer()).hasNonNull("ReschedulePolicy"))) {
                meets(VersionFacts.REFUSES_SYSBATCH_RESCHEDULE, group.origin(), "group " + group.name());
            }
            group.tasks().forEach(task -> inTask(task, json));
        }
    }

    private void inTask(TaskBlock task, JsonNode json) {
        String name = "task " + task.name();
        if (task.name().equals("alloc")) {
            meets(VersionFacts.REFUSES_TASK_NAMED_ALLOC, task.origin(), name);
        }
        if (!task.driver().equals("raw_exec") && task.texts().get().stream().anyMatch(OWN_LOG.asPredicate())) {
            meets(VersionFacts.READ_ONLY_LOGS, task.origin(), name);
        }
        task.vault()
                .filter(vault -> task.lasts()
                        && !json.at(vault.origin().pointer())
                                .path("ChangeMode")
                                .asText()
                                .equals("noop"))
                .ifPresent(vault -> meets(VersionFacts.RENEWAL_RESTARTS, vault.origin(), name));
        for (TemplateBlock template : task.templates()) {
            for (String function : template.content().get().syntax().functions()) {
                if (function.equals("executeTemplate")) {
                    meets(VersionFacts.DENIES_EXECUTE_TEMPLATE, template.origin(), name);
                } else if (IMPURE_SPRIG.matcher(function).matches()) {
                    meets(VersionFacts.LACKS_IMPURE_SPRIG, template.origin(), function + " in " + name);
                }
            }
        }
    }

    private void meets(VersionFact fact, Origin block, String what) {
        found.putIfAbsent(fact, new Met(block, what));
    }

    /** Returns a copy with the old settings for a disconnect that its file has. The job itself may have got them by a translation. */
    public LaterChanges withSettingsOf(String hcl) {
        HclOutline.of(hcl).stream()
                .filter(entry -> entry.name().matches("group\\.(max|stop_after)_client_disconnect"))
                .forEach(entry -> meets(
                        VersionFacts.IGNORES_OLD_DISCONNECT,
                        new Origin("", "", entry.line()),
                        "a disconnected client"));
        return this;
    }

    /** Returns the sentences for "Out of scope". */
    public List<String> caveats(Predicate<VersionFact> mayHold) {
        return words(mayHold, " on Nomad ").stream().map(Obstacle::text).toList();
    }

    /** Returns the mistakes with which no client of this topology starts the job, although Nomad accepts it. */
    List<Obstacle> mistakesOn(Topology topology) {
        boolean isConfigured = TopologyParts.of(topology).like().isPresent()
                || topology.configuration().stream().anyMatch(own -> own.agent() == Agent.NOMAD);
        return words(
                fact -> fact.holdsIn(topology)
                        && (fact.equals(VersionFacts.LACKS_IMPURE_SPRIG)
                                || (fact.equals(VersionFacts.DENIES_EXECUTE_TEMPLATE) && !isConfigured)),
                " fails on Nomad ");
    }

    private List<Obstacle> words(Predicate<VersionFact> which, String link) {
        return found.entrySet().stream()
                .filter(one -> which.test(one.getKey()))
                .map(one -> one.getValue()
                        .block()
                        .obstacle(one.getValue().what() + link + one.getKey().versions() + ", which "
                                + one.getKey().behaviour()))
                .toList();
    }
}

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
import io.nonet.observe.Finding;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFact;
import io.nonet.topology.versions.internal.VersionFacts;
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
            if (!group.tasks().isEmpty() && group.tasks().stream().noneMatch(TaskBlock::isMain)) {
                meets(VersionFacts.NEEDS_MAIN_TASK, group.origin(), "group " + group.name());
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
        if (task.driver().equals("docker")
                && !task.settings().get().namespaceModes().isEmpty()) {
            meets(VersionFacts.GUARDS_HOST_NAMESPACES, task.settings().get().origin(), name);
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
                .filter(LostBehaviour::isOldDisconnect)
                .forEach(entry -> meets(
                        VersionFacts.IGNORES_OLD_DISCONNECT,
                        new Origin("", "", entry.line()),
                        "a disconnected client"));
        return this;
    }

    /**
     * Returns what a job gets from the default version, without any fault, and would not get from a current one. Nothing if the user has
     * named a version.
     */
    public List<Finding> gapsOn(Topology topology) {
        return words(fact -> isGap(fact, topology), " may fail on Nomad ").stream()
                .map(obstacle -> LostBehaviour.gap(obstacle.text()))
                .toList();
    }

    /** Returns the sentences for "Out of scope": what holds for the cluster's version, or for a current one that it stands in for. */
    public List<String> caveatsOn(Topology topology) {
        return words(
                        fact -> !isGap(fact, topology)
                                && !fact.equals(VersionFacts.GUARDS_HOST_NAMESPACES)
                                && (fact.holdsIn(topology) || isLost(fact, topology)),
                        " on Nomad ")
                .stream()
                .map(Obstacle::text)
                .toList();
    }

    private static boolean isLost(VersionFact fact, Topology topology) {
        return !topology.namesVersion(Agent.NOMAD) && fact.holdsFor(VersionFacts.newestRead(Agent.NOMAD));
    }

    private static boolean isGap(VersionFact fact, Topology topology) {
        // Only a test in which a client is out of reach rests on that.
        return isLost(fact, topology)
                && !fact.equals(VersionFacts.IGNORES_OLD_DISCONNECT)
                && !(fact.equals(VersionFacts.GUARDS_HOST_NAMESPACES) && allowPrivileged(topology));
    }

    /** Such clients allow every mode of a namespace. */
    private static boolean allowPrivileged(Topology topology) {
        return topology.nomadClients(Driver.DOCKER).stream()
                .allMatch(client -> client.client().privileged());
    }

    /** Returns the mistakes with which no client of this topology starts the job, although Nomad accepts it. */
    List<Obstacle> mistakesOn(Topology topology) {
        boolean isConfigured = topology.like().isPresent()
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
                .map(one -> Obstacle.at(
                        one.getValue().block(),
                        one.getValue().what() + link + one.getKey().versions() + ", which "
                                + one.getKey().behaviour()))
                .toList();
    }
}

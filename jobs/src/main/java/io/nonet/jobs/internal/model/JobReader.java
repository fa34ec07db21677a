package io.nonet.jobs.internal.model;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.outline.BlockLines;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads a job's JSON into a {@link JobModel}, down to its task groups. Besides the readers, only code that changes a job knows Nomad's
 * names of fields.
 */
public final class JobReader {

    private final JobSpec spec;
    private final Block job;

    /** @param origins by the pointer of a block */
    JobReader(JobSpec spec, Function<String, Origin> origins) {
        this.spec = spec;
        this.job = new Block(spec.json(), "", origins);
    }

    JobModel job() {
        return new JobModel(
                job.origin(),
                spec.id(),
                spec.type(),
                strategy(job.block("Update")),
                job.blocks("TaskGroups").stream().map(this::group).toList(),
                job.number("Version").orElse(0),
                job.text("Region"),
                spec.namespace(),
                job.texts("Datacenters"),
                job.text("NodePool"),
                job.givenBlock("Periodic")
                        .map(block -> new JobModel.Periodic(
                                block.origin(), block.flag("Enabled").orElse(true), block.isTrue("ProhibitOverlap"))),
                // A dispatched child keeps its parent's block.
                job.givenBlock("ParameterizedJob")
                        .filter(block -> !job.isTrue("Dispatched"))
                        .map(block -> new JobModel.Parameters(
                                block.origin(),
                                block.texts("MetaRequired"),
                                block.texts("MetaOptional"),
                                block.text("Payload").equals("required"))));
    }

    private GroupBlock group(Block group) {
        Block disk = group.block("EphemeralDisk");
        ServiceReader services =
                new ServiceReader(spec.id(), job.givenText("Name").orElse(spec.id()), group.text("Name"));
        RestartBlock restart = (spec.type().endsWith("batch") ? RestartBlock.OF_BATCH : RestartBlock.OF_SERVICE)
                .with(group.block("RestartPolicy"));
        return new GroupBlock(
                group.origin(),
                group.text("Name"),
                group.number("Count").or(() -> group.number("Scaling/Min")).orElse(1),
                group.number("Scaling/Max"),
                group.blocks("Networks").stream()
                        .map(network -> new GroupBlock.Network(
                                network.origin(), network.text("Mode"), ServiceReader.ports(network)))
                        .toList(),
                group.blocks("Volumes").stream()
                        .map(volume -> new GroupBlock.Volume(
                                volume.origin(),
                                volume.text("Type"),
                                volume.text("Source"),
                                volume.isTrue("ReadOnly"),
                                volume.text("Name"),
                                volume.isTrue("PerAlloc"),
                                volume.isTrue("Sticky")))
                        .toList(),
                new GroupBlock.EphemeralDisk(
                        disk.origin(),
                        disk.isTrue("Sticky"),
                        disk.isTrue("Migrate"),
                        disk.number("SizeMB").orElse(0)),
                services.of(group, Optional.empty()),
                group.blocks("Tasks").stream()
                        .map(task -> TaskReader.task(task, services, environment(group, task), restart))
                        .toList(),
                group.timeOrZero("ShutdownDelay"),
                strategy(group.block("Update")).or(strategy(job.block("Update"))),
                strategy(group.block("Migrate")).or(strategy(job.block("Migrate"))),
                reschedule(group.block("ReschedulePolicy"), job.block("Reschedule")),
                disconnect(group),
                placement(group),
                group.json().findValues("LogConfig").stream()
                        .anyMatch(logs -> !logs.path("Enabled").asBoolean(true)),
                group.number("Count").isPresent()
                        && group.block("Scaling").exists()
                        && group.flag("Scaling/Enabled").orElse(true));
    }

    private PlacementRules placement(Block group) {
        Function<String, Stream<Block>> all =
                kind -> Stream.concat(Stream.of(job, group), group.blocks("Tasks").stream())
                        .flatMap(part -> part.blocks(kind).stream());
        return new PlacementRules(
                job.texts("Datacenters"),
                job.text("NodePool"),
                all.apply("Constraints").map(JobReader::rule).toList(),
                all.apply("Affinities").map(JobReader::rule).toList(),
                all.apply("Spreads")
                        .map(spread -> new PlacementRules.Spread(
                                spread.origin(), spread.text("Attribute"), spread.findTexts("Value")))
                        .toList());
    }

    private static PlacementRules.Rule rule(Block rule) {
        return new PlacementRules.Rule(
                rule.origin(), rule.text("LTarget"), rule.givenText("Operand").orElse("="), rule.text("RTarget"));
    }

    private static Strategy strategy(Block block) {
        return new Strategy(
                block.origin(),
                block.exists(),
                block.number("MaxParallel"),
                block.givenText("HealthCheck"),
                block.time("MinHealthyTime"),
                block.time("HealthyDeadline"),
                block.time("ProgressDeadline"),
                block.flag("AutoRevert"),
                block.time("Stagger"),
                block.number("Canary"),
                block.json().properties().stream()
                        .map(Map.Entry::getKey)
                        .filter(field -> !block.text(field).matches("|0|false"))
                        .map(field -> field.replaceAll("(?<=.)(\\p{Lu})", "_$1").toLowerCase(Locale.ROOT))
                        .toList());
    }

    private static GroupBlock.Reschedule reschedule(Block own, Block ofJob) {
        return new GroupBlock.Reschedule(
                (own.exists() || !ofJob.exists() ? own : ofJob).origin(),
                own.flag("Unlimited").or(() -> ofJob.flag("Unlimited")),
                own.number("Attempts").or(() -> ofJob.number("Attempts")),
                own.time("Delay").or(() -> ofJob.time("Delay")),
                own.time("Interval").or(() -> ofJob.time("Interval")));
    }

    private static GroupBlock.Disconnect disconnect(Block group) {
        return new GroupBlock.Disconnect(
                new GroupBlock.Disconnect.Settings(
                        group.timeOrZero("Disconnect/StopOnClientAfter"),
                        group.timeOrZero("Disconnect/LostAfter"),
                        group.flag("Disconnect/Replace").orElse(true)),
                new GroupBlock.Disconnect.Settings(
                        group.timeOrZero("StopAfterClientDisconnect"),
                        group.timeOrZero("MaxClientDisconnect"),
                        !group.isTrue("PreventRescheduleOnLost")));
    }

    /** The variables of a task that have the same value in all its allocations, and that the file tells. */
    private Map<String, String> environment(Block group, Block task) {
        Map<String, String> meta = new HashMap<>();
        Stream.of(job, group, task).forEach(part -> meta.putAll(part.map("Meta")));
        job.texts("ParameterizedJob").forEach(meta::remove);
        Map<String, String> known = new HashMap<>();
        meta.forEach((key, value) -> {
            known.put("NOMAD_META_" + key.toUpperCase(Locale.ROOT), value);
            known.put("NOMAD_META_" + key, value);
        });
        known.putAll(task.map("Env"));
        known.put("NOMAD_NAMESPACE", spec.namespace());
        known.put("NOMAD_GROUP_NAME", group.text("Name"));
        known.put("NOMAD_TASK_NAME", task.text("Name"));
        if (job.block("Periodic").exists() || job.block("ParameterizedJob").exists()) {
            known.put("NOMAD_JOB_PARENT_ID", spec.id());
        } else {
            known.put("NOMAD_JOB_ID", spec.id());
            known.put("NOMAD_JOB_NAME", job.givenText("Name").orElse(spec.id()));
        }
        if (job.texts("Datacenters").size() == 1) {
            known.put("NOMAD_DC", job.text("Datacenters/0"));
        }
        known.values().removeIf(value -> value.contains("${"));
        return known;
    }

    /** A job whose blocks have no file and no lines. */
    public static JobModel read(JobSpec spec) {
        return read(spec, "", "");
    }

    /**
     * A job with the lines of its blocks.
     *
     * @param text that of the file from which Nomad has made the JSON
     */
    public static JobModel read(JobSpec spec, String file, String text) {
        BlockLines lines = BlockLines.of(spec.json(), file.startsWith(Origin.NONETS_OWN) ? "" : text);
        return new JobReader(spec, pointer -> new Origin(pointer, file, lines.line(pointer))).job();
    }
}

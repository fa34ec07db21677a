package io.nonet.jobs.internal.model;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.template.GoTemplate;
import io.nonet.jobs.internal.values.Hidden;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a job's JSON, down to its tasks. Besides {@link ServiceReader}, no other code needs to know Nomad's names of fields. */
final class JobReader {
    /** Default of {@code splay}: {@code Template.Canonicalize} in {@code api/tasks.go} of Nomad 1.6.3. */
    private static final Duration USUAL_SPLAY = Duration.ofSeconds(5);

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
                job.blocks("TaskGroups").stream().map(this::group).toList());
    }

    private GroupBlock group(Block group) {
        Block disk = group.block("EphemeralDisk");
        ServiceReader services =
                new ServiceReader(spec.id(), job.givenText("Name").orElse(spec.id()), group.text("Name"));
        return new GroupBlock(
                group.origin(),
                group.text("Name"),
                group.number("Count").or(() -> group.number("Scaling/Min")).orElse(1),
                group.number("Scaling/Max"),
                group.blocks("Networks").stream()
                        .map(network -> new GroupBlock.Network(network.origin(), network.text("Mode")))
                        .toList(),
                group.blocks("Volumes").stream()
                        .map(volume -> new GroupBlock.Volume(
                                volume.origin(), volume.text("Type"), volume.text("Source"), volume.isTrue("ReadOnly")))
                        .toList(),
                new GroupBlock.EphemeralDisk(disk.origin(), disk.isTrue("Sticky"), disk.isTrue("Migrate")),
                services.of(group, Optional.empty()),
                group.blocks("Tasks").stream()
                        .map(task -> task(group, task, services))
                        .toList(),
                group.timeOrZero("ShutdownDelay"),
                strategy(group.block("Update")).or(strategy(job.block("Update"))),
                strategy(group.block("Migrate")).or(strategy(job.block("Migrate"))),
                reschedule(group.block("ReschedulePolicy"), job.block("Reschedule")),
                disconnect(group),
                !group.blocks("Spreads").isEmpty() || !job.blocks("Spreads").isEmpty());
    }

    private static Strategy strategy(Block block) {
        return new Strategy(
                block.origin(),
                block.exists(),
                block.number("MaxParallel"),
                block.givenText("HealthCheck"),
                block.time("MinHealthyTime"),
                block.time("HealthyDeadline"),
                block.time("Stagger"),
                block.number("Canary"));
    }

    private static GroupBlock.Reschedule reschedule(Block own, Block ofJob) {
        return new GroupBlock.Reschedule(
                (own.exists() || !ofJob.exists() ? own : ofJob).origin(),
                own.flag("Unlimited").or(() -> ofJob.flag("Unlimited")),
                own.number("Attempts").or(() -> ofJob.number("Attempts")));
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

    private TaskBlock task(Block group, Block task, ServiceReader services) {
        Map<String, String> environment = environment(group, task);
        List<TemplateBlock> templates = task.blocks("Templates").stream()
                .map(template -> template(template, environment))
                .toList();
        List<String> texts = Stream.concat(
                        Stream.of("Config", "Env").flatMap(field -> task.texts(field).stream()),
                        task.blocks("Templates").stream().map(template -> template.text("EmbeddedTmpl")))
                .toList();
        return new TaskBlock(
                task.origin(),
                task.text("Name"),
                task.text("Driver"),
                task.text("Lifecycle/Hook"),
                task.isTrue("Lifecycle/Sidecar"),
                task.block("Vault").exists(),
                task.timeOrZero("ShutdownDelay"),
                task.timeOrZero("KillTimeout"),
                mounts(task.block("Config")),
                services.of(task, Optional.of(task.text("Name"))),
                templates,
                Stream.concat(
                                templates.stream().flatMap(template -> template.lookups().stream()),
                                texts.stream().flatMap(Lookup::in))
                        .distinct()
                        .toList(),
                Hidden.of(texts));
    }

    private static List<TaskBlock.Mount> mounts(Block settings) {
        return Stream.concat(
                        settings.texts("volumes").stream()
                                .map(volume -> new TaskBlock.Mount(
                                        volume.replaceFirst("(?s):.*", ""), volume.endsWith(":ro"))),
                        Stream.of("mount", "mounts")
                                .flatMap(field -> settings.blocks(field).stream())
                                .map(mount -> new TaskBlock.Mount(mount.text("source"), mount.isTrue("readonly"))))
                .toList();
    }

    private static TemplateBlock template(Block template, Map<String, String> environment) {
        GoTemplate content = GoTemplate.read(
                template.text("EmbeddedTmpl"),
                template.text("LeftDelim"),
                template.text("RightDelim"),
                template.isTrue("Envvars"),
                environment);
        return new TemplateBlock(
                template.origin(),
                template.text("DestPath"),
                template.givenText("ChangeMode").orElse("restart"),
                template.text("ChangeSignal"),
                template.isTrue("Envvars"),
                template.isTrue("Once"),
                template.time("Splay").orElse(USUAL_SPLAY).plus(template.timeOrZero("Wait/Min")),
                content.calls(),
                Hidden.of(content.secrets()),
                Hidden.of(content),
                Hidden.of(template.text("SourcePath")));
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
}

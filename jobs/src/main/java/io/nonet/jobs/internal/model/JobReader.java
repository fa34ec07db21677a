package io.nonet.jobs.internal.model;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.template.TemplateCall;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.scenarios.workload.internal.JobParts;
import io.nonet.scenarios.workload.internal.SecretRead;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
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
        List<TemplateBlock> templates = task.blocks("Templates").stream()
                .map(template -> template(group, task, template))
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

    private TemplateBlock template(Block group, Block task, Block template) {
        return new TemplateBlock(
                template.origin(),
                template.text("DestPath"),
                template.givenText("ChangeMode").orElse("restart"),
                template.text("ChangeSignal"),
                template.isTrue("Envvars"),
                template.isTrue("Once"),
                template.time("Splay").orElse(USUAL_SPLAY).plus(template.timeOrZero("Wait/Min")),
                calls(template),
                Hidden.of(SecretRead.of(spec, group.json(), task.json()).stream()
                        .filter(read -> read.template.equals(template.json()))
                        .toList()));
    }

    /** Only calls with a literal argument. */
    private static List<TemplateCall> calls(Block template) {
        Pattern call = Pattern.compile(
                "(?<![\\w.$\"`])(key|keyOrDefault|ls|safeLs|tree|safeTree|nomadVar|service|connect|nomadService|secret)\\s+[\"`]/?([^\"`@|~]+)[^\"`]*[\"`](?:\\s+[\"`]([^\"`]*))?");
        return JobParts.actions(template.json())
                .results()
                .flatMap(action -> call.matcher(action.group(1)).results())
                .map(found -> new TemplateCall(
                        switch (found.group(1)) {
                            case "key", "keyOrDefault" -> TemplateCall.Source.CONSUL_KEY;
                            case "service", "connect" -> TemplateCall.Source.CONSUL_SERVICE;
                            case "nomadVar" -> TemplateCall.Source.NOMAD_VARIABLE;
                            case "nomadService" -> TemplateCall.Source.NOMAD_SERVICE;
                            case "secret" -> TemplateCall.Source.VAULT;
                            default -> TemplateCall.Source.CONSUL_KEYS;
                        },
                        found.group(1),
                        found.group(2),
                        Hidden.of(Optional.ofNullable(found.group(3))),
                        List.of()))
                .toList();
    }
}

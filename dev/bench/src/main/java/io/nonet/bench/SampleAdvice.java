package io.nonet.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lines in the form of Nonet's advice, and what they mean for the job that Nomad parses.
 *
 * @param meaning makes the change in the job's JSON
 */
record SampleAdvice(String stanza, String lines, Consumer<ObjectNode> meaning) {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** Each kind for each group, task, service and template of a job. */
    static List<SampleAdvice> of(JobSpec spec) {
        List<SampleAdvice> all = new ArrayList<>();
        all.add(new SampleAdvice(
                "update of the job",
                "job \"" + spec.id() + "\" {\n" + block("update", "max_parallel = 1\nstagger = \"30s\"") + "}",
                job -> object(job, "Update").put("MaxParallel", 1).put("Stagger", 30 * SECOND)));
        for (GroupBlock group : JobReader.read(spec).groups()) {
            Place place = new Place(all, group.origin().pointer(), lines -> block(head("group", group.name()), lines));
            forGroup(place);
            group.tasks().forEach(task -> forTask(place, task));
            group.allServices().stream()
                    .map(ServiceBlock::name)
                    .distinct()
                    .forEach(name -> forService(
                            place,
                            name,
                            group.allServices().stream()
                                    .filter(service -> service.name().equals(name))
                                    .toList()));
        }
        return all;
    }

    /** A block of the job, by its pointer, and the blocks that advice for it has around its lines. */
    private record Place(List<SampleAdvice> all, String pointer, Function<String, String> around) {
        void add(String stanza, String lines, Consumer<ObjectNode> meaning) {
            addForJob(stanza, lines, job -> meaning.accept((ObjectNode) job.at(pointer)));
        }

        void addForJob(String stanza, String lines, Consumer<ObjectNode> meaning) {
            all.add(new SampleAdvice(stanza, around.apply(lines), meaning));
        }

        Place inner(String newPointer, String head) {
            return new Place(all, newPointer, lines -> around.apply(block(head, lines)));
        }
    }

    private static void forGroup(Place group) {
        group.add("count", "count = 2", json -> json.put("Count", 2));
        group.add("shutdown_delay", "shutdown_delay = \"5s\"", json -> json.put("ShutdownDelay", 5 * SECOND));
        group.add(
                "update",
                block(
                        "update",
                        "max_parallel = 1\nhealth_check = \"checks\"\ncanary = 1\nauto_promote = true\nauto_revert = true\nmin_healthy_time = \"7s\""),
                json -> object(json, "Update")
                        .put("MaxParallel", 1)
                        .put("HealthCheck", "checks")
                        .put("Canary", 1)
                        .put("AutoPromote", true)
                        .put("AutoRevert", true)
                        .put("MinHealthyTime", 7 * SECOND));
        group.add(
                "migrate",
                block("migrate", "max_parallel = 1\nhealth_check = \"checks\""),
                json -> object(json, "Migrate").put("MaxParallel", 1).put("HealthCheck", "checks"));
        group.add(
                "reschedule",
                block("reschedule", "delay = \"5s\"\ndelay_function = \"constant\"\nunlimited = true"),
                json -> object(json, "ReschedulePolicy")
                        .put("Delay", 5 * SECOND)
                        .put("DelayFunction", "constant")
                        .put("Unlimited", true));
        group.add(
                "spread",
                block("spread", "attribute = \"${node.unique.name}\""),
                json -> json.withArrayProperty("Spreads").addObject().put("Attribute", "${node.unique.name}"));
        group.add(
                "ephemeral_disk",
                block("ephemeral_disk", "sticky = true\nmigrate = true"),
                json -> object(json, "EphemeralDisk").put("Sticky", true).put("Migrate", true));
        group.add("hostname in network", block("network", "hostname = \"fixed\""), json -> {
            JsonNode networks = json.withArrayProperty("Networks");
            (networks.isEmpty() ? json.withArrayProperty("Networks").addObject() : (ObjectNode) networks.get(0))
                    .put("Hostname", "fixed");
        });
    }

    private static void forTask(Place group, TaskBlock block) {
        String head = head("task", block.name());
        Place task = group.inner(block.origin().pointer(), head);
        task.add("kill_timeout", "kill_timeout = \"30s\"", json -> json.put("KillTimeout", 30 * SECOND));
        task.add(
                "restart",
                block("restart", "delay = \"1s\""),
                json -> object(json, "RestartPolicy").put("Delay", SECOND));
        task.add(
                "hostname",
                block("config", "hostname = \"fixed-${NOMAD_ALLOC_INDEX}\""),
                json -> object(json, "Config").put("hostname", "fixed-${NOMAD_ALLOC_INDEX}"));
        task.add(
                "volumes",
                block("config", "volumes = [\"../alloc/data:/kept\"]"),
                json -> object(json, "Config").withArrayProperty("volumes").add("../alloc/data:/kept"));
        task.add(
                "args",
                block("config", "args = [\"--appendfsync\", \"always\"]"),
                json -> object(json, "Config")
                        .withArrayProperty("args")
                        .add("--appendfsync")
                        .add("always"));
        group.addForJob(
                "volume",
                block("volume \"kept\"", "type = \"host\"\nsource = \"kept\"")
                        + block(head, block("volume_mount", "volume = \"kept\"\ndestination = \"/kept\"")),
                job -> {
                    object(object((ObjectNode) job.at(group.pointer()), "Volumes"), "kept")
                            .put("Name", "kept")
                            .put("Type", "host")
                            .put("Source", "kept");
                    ((ObjectNode) job.at(task.pointer()))
                            .withArrayProperty("VolumeMounts")
                            .addObject()
                            .put("Volume", "kept")
                            .put("Destination", "/kept");
                });
        block.templates()
                .forEach(template -> task.inner(template.origin().pointer(), "template")
                        .add(
                                "change_mode",
                                "destination = \"" + template.destination()
                                        + "\"\nchange_mode = \"signal\"\nchange_signal = \"SIGHUP\"\nsplay = \"60s\"",
                                json -> json.put("ChangeMode", "signal")
                                        .put("ChangeSignal", "SIGHUP")
                                        .put("Splay", 60 * SECOND)));
    }

    /** @param services all of a group that have this name */
    private static void forService(Place group, String name, List<ServiceBlock> services) {
        Place service = group.inner(group.pointer(), "service");
        String key = "name = \"" + name + "\"\n";
        service.addForJob(
                "canary_tags",
                key + "canary_tags = [\"canary\"]",
                job -> services.forEach(one -> ((ObjectNode) job.at(one.origin().pointer()))
                        .putArray("CanaryTags")
                        .add("canary")));
        service.addForJob(
                "check",
                key + block("check", "type = \"http\"\npath = \"/\"\ninterval = \"2s\"\ntimeout = \"1s\""),
                job -> services.stream()
                        .filter(one -> one.checks().stream()
                                .noneMatch(check -> check.type().equals("http")))
                        .forEach(one -> ((ObjectNode) job.at(one.origin().pointer()))
                                .withArrayProperty("Checks")
                                .addObject()
                                .put("Type", "http")
                                .put("Path", "/")
                                .put("Interval", 2 * SECOND)
                                .put("Timeout", SECOND)));
        slowChecks(services)
                .map(CheckBlock::type)
                .distinct()
                .forEach(type -> service.addForJob(
                        "interval",
                        key + block("check", "type = \"" + type + "\"\ninterval = \"2s\""),
                        job -> slowChecks(services)
                                .filter(check -> check.type().equals(type))
                                .forEach(check ->
                                        ((ObjectNode) job.at(check.origin().pointer())).put("Interval", 2 * SECOND))));
    }

    private static Stream<CheckBlock> slowChecks(List<ServiceBlock> services) {
        return services.stream()
                .flatMap(service -> service.checks().stream())
                .filter(check -> check.interval().toNanos() > 2 * SECOND);
    }

    private static ObjectNode object(ObjectNode parent, String field) {
        return parent.withObjectProperty(field);
    }

    private static String head(String kind, String label) {
        return kind + " \"" + label + '"';
    }

    private static String block(String head, String body) {
        return head + " {\n" + body.indent(2) + "}\n";
    }
}

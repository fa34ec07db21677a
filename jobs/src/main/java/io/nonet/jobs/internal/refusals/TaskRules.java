package io.nonet.jobs.internal.refusals;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.jobs.internal.model.DriverSettings;
import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.Privileges;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateSyntax;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.names.internal.LinuxCapabilities;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Predicts whether a Nomad client with the user's configuration ({@code --like}) would refuse to start a task. It follows the checks and
 * defaults of Nomad 1.6.3: {@code validate_hook.go} and {@code template.go} in {@code client/allocrunner/taskrunner}, and
 * {@code drivers/docker/driver.go}.
 */
final class TaskRules {
    private static final String DOCKER = "plugin.docker.config.";
    static final String VOLUMES = DOCKER + "volumes.enabled";
    static final String PRIVILEGED = DOCKER + "allow_privileged";

    private static final String NO_SANDBOX = "client.template.disable_file_sandbox";
    private static final String DENIED_FUNCTIONS = "client.template.function_denylist";

    private final Topology topology;
    private final NodeSpec client;
    private final AgentSettings settings;
    private final TaskBlock task;
    private final DriverSettings driver;
    private final JsonNode job;
    private final List<Objection> found = new ArrayList<>();

    private TaskRules(Topology topology, NodeSpec client, TaskBlock task, JsonNode job) {
        this.topology = topology;
        this.client = client;
        this.settings = EffectiveSettings.of(topology, client, Agent.NOMAD);
        this.task = task;
        this.driver = task.settings().get();
        this.job = job;
    }

    static List<Objection> objections(Topology topology, NodeSpec client, TaskBlock task, JsonNode job) {
        TaskRules rules = new TaskRules(topology, client, task, job);
        rules.checkUser();
        task.templates().forEach(rules::check);
        if (List.of("docker", "exec", "java").contains(task.driver())) {
            rules.checkCapabilities();
        }
        if (task.driver().equals("docker")) {
            rules.checkContainer();
            findVolumes(task, job, (block, deed) -> rules.require(VOLUMES, block, deed));
        }
        return rules.found;
    }

    private void checkUser() {
        String user = text(task.origin(), "User");
        if (task.hasUser()
                && option("exec,qemu,java", "user.checked_drivers").contains(task.driver())
                && option("root,Administrator", "user.denylist", "user.blacklist")
                        .contains(user)) {
            object(task.origin(), "runs as the user " + user + ", which user.denylist in client.options forbids");
        }
    }

    private void check(TemplateBlock template) {
        // Nomad still reads function_blacklist, and does not use it.
        List<String> denied = settings.list(DENIED_FUNCTIONS).orElseGet(this::deniedByDefault);
        TemplateSyntax syntax = template.content().get().syntax();
        syntax.functions().stream()
                .filter(denied::contains)
                .forEach(function -> object(
                        template.origin(),
                        "calls " + function + " in a template, which " + DENIED_FUNCTIONS + " forbids"));
        Stream.concat(Stream.of(template.sourcePath().get()), syntax.files().stream())
                .filter(Mounts::isOnHost)
                .forEach(path -> require(NO_SANDBOX, template.origin(), "reads " + path + " in a template"));
    }

    /** In older versions any block {@code template} of a client replaces the default, so only a run can tell. */
    private List<String> deniedByDefault() {
        if (VersionFacts.DENIES_EXECUTE_TEMPLATE.holdsOn(topology, client)) {
            return List.of("plugin", "writeToFile", "executeTemplate");
        }
        return settings.has("client.template") ? List.of() : List.of("plugin", "writeToFile");
    }

    private void checkCapabilities() {
        String key = "plugin." + task.driver() + ".config.allow_caps";
        List<String> allowed = settings.list(key).orElse(LinuxCapabilities.USUAL).stream()
                .map(Privileges::capability)
                .toList();
        for (JsonNode added : job.at(driver.origin().pointer()).path("cap_add")) {
            if (!allowed.contains(LinuxCapabilities.ALL) && !allowed.contains(Privileges.capability(added.asText()))) {
                object(driver.origin(), "has " + added.asText() + " in cap_add, which is not in their " + key);
            }
        }
    }

    private void checkContainer() {
        if (driver.privileges().privileged()) {
            require(PRIVILEGED, driver.origin(), "is privileged");
        }
        requireAmong(DOCKER + "allow_runtimes", List.of("runc", "nvidia"), "runtime");
        if (VersionFacts.GUARDS_HOST_NAMESPACES.holdsOn(topology, client) && !settings.isOn(PRIVILEGED, false)) {
            driver.namespaceModes()
                    .keySet()
                    .forEach(kind -> requireAmong(DOCKER + "allowed_modes." + kind, List.of(), kind + "_mode"));
        }
    }

    /** Tells of each thing for which a Docker task needs {@link #VOLUMES}: its block, and what the task does. */
    static void findVolumes(TaskBlock task, JsonNode job, BiConsumer<Origin, String> found) {
        Origin settings = task.settings().get().origin();
        if (!job.at(settings.pointer()).path("volume_driver").asText("").isEmpty()) {
            found.accept(settings, "has a volume_driver");
        }
        for (TaskBlock.Mount mount : task.mounts()) {
            boolean isVolume = mount.block()
                    .filter(block ->
                            !job.at(block.pointer()).path("type").asText("").matches("bind|tmpfs"))
                    .isPresent();
            // In a container's settings these variables have its own absolute paths, which Docker looks for on the
            // host.
            if (isVolume
                    || Mounts.isOnHost(mount.source().replaceFirst("^\\$\\{NOMAD_(ALLOC|TASK|SECRETS)_DIR}", "/"))) {
                found.accept(
                        mount.block().orElse(settings),
                        task.settings().get().volumes().stream()
                                .filter(volume -> volume.startsWith(mount.source() + ":"))
                                .findFirst()
                                .map(volume -> "has " + volume + " in volumes")
                                .orElse("has a mount with the source " + mount.source()));
            }
        }
    }

    private void require(String key, Origin block, String deed) {
        if (!settings.isOn(key, false)) {
            object(block, deed + ", which needs " + key + " = true");
        }
    }

    private void requireAmong(String key, List<String> byDefault, String option) {
        String value = text(driver.origin(), option);
        if (!value.isEmpty()
                && !value.contains("${")
                && settings.list(key).orElse(byDefault).stream()
                        .noneMatch(
                                allowed -> value.matches(Pattern.quote(allowed).replace("*", "\\E.*\\Q")))) {
            object(driver.origin(), "has the " + option + " " + value + ", which is not in their " + key);
        }
    }

    /** A list in {@code client.options}, by the first of its names that is set. */
    private List<String> option(String byDefault, String... names) {
        return List.of(Stream.of(names)
                .flatMap(name -> settings.text("client.options." + name).stream())
                .findFirst()
                .orElse(byDefault)
                .strip()
                .split("\\s*,\\s*", -1));
    }

    private String text(Origin block, String field) {
        return job.at(block.pointer()).path(field).asText("");
    }

    private void object(Origin block, String words) {
        found.add(new Objection(block, "task " + task.name() + " " + words));
    }
}

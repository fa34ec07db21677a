package io.nonet.jobs.internal.model;

import io.nonet.jobs.internal.template.GoTemplate;
import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.jobs.internal.values.Hidden;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads one task of a job's JSON, with its templates, into a {@link TaskBlock}. */
final class TaskReader {
    /** Functions of templates whose value is another each time. */
    private static final Pattern CHANGING = Pattern.compile(
            "\\{\\{[^}]*\\b(timestamp|pkiCert|(sprig_)?(now|uuidv4|rand\\w+|gen[A-Z]\\w+|bcrypt|htpasswd))\\b");

    /** Default of {@code splay}: {@code Template.Canonicalize} in {@code api/tasks.go} of Nomad 1.6.3. */
    private static final Duration USUAL_SPLAY = Duration.ofSeconds(5);

    private TaskReader() {}

    /**
     * @param environment its variables, as far as they are known
     * @param restart that of its group
     */
    static TaskBlock task(Block task, ServiceReader services, Map<String, String> environment, RestartBlock restart) {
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
                task.isTrue("Leader"),
                task.givenBlock("Vault").map(TaskReader::vault),
                task.timeOrZero("ShutdownDelay"),
                task.timeOrZero("KillTimeout"),
                mounts(task.block("Config")),
                task.blocks("VolumeMounts").stream()
                        .map(mount -> new TaskBlock.VolumeMount(
                                mount.origin(),
                                mount.text("Volume"),
                                mount.text("Destination"),
                                mount.isTrue("ReadOnly")))
                        .toList(),
                services.of(task, Optional.of(task.text("Name"))),
                templates,
                Stream.concat(
                                templates.stream().flatMap(template -> template.lookups().stream()),
                                texts.stream().flatMap(Lookup::in))
                        .distinct()
                        .toList(),
                Hidden.of(texts),
                Hidden.of(settings(task, environment)),
                Hidden.of(task.map("Env")),
                task.text("Config/network_mode"),
                task.texts("Config/ports"),
                ServiceReader.resources(task.block("Resources")),
                task.blocks("Artifacts").stream().map(TaskReader::artifact).toList(),
                task.blocks("Identities").stream().map(TaskReader::identity).toList(),
                task.blocks("Secrets").stream()
                        .map(secret -> secret.text("Provider"))
                        .toList(),
                Hidden.of(task.blocks("Secrets").stream()
                        .filter(secret -> secret.text("Provider").equals("vault"))
                        .map(secret -> secretRead(task, secret))
                        .toList()),
                task.text("KillSignal"),
                !task.text("User").isEmpty(),
                task.block("CSIPluginConfig").exists(),
                restart.with(task.block("RestartPolicy")));
    }

    /** A task takes its keys as <code>${secret.NAME.KEY}</code>, in any of its settings. */
    private static SecretRead secretRead(Block task, Block secret) {
        Pattern use = Pattern.compile("\\$\\{secret\\." + Pattern.quote(secret.text("Name")) + "\\.([\\w.-]+)}");
        return SecretRead.ofBlock(
                secret.text("Path"),
                secret.block("Config").findTexts("engine").contains("kv_v2") ? 2 : 1,
                use.matcher(task.json().toString())
                        .results()
                        .map(key -> key.group(1))
                        .toList());
    }

    private static VaultBlock vault(Block vault) {
        return new VaultBlock(
                vault.origin(),
                vault.texts("Policies"),
                vault.text("Role"),
                vault.text("Namespace"),
                vault.text("Cluster"));
    }

    private static TaskBlock.Artifact artifact(Block artifact) {
        return new TaskBlock.Artifact(
                artifact.origin(),
                Hidden.of(artifact.text("GetterSource")),
                artifact.text("GetterMode").equals("file"),
                artifact.text("RelativeDest"));
    }

    private static TaskBlock.Identity identity(Block identity) {
        return new TaskBlock.Identity(identity.origin(), identity.text("Name"), identity.texts("Audience"));
    }

    private static DriverSettings settings(Block task, Map<String, String> environment) {
        Block settings = task.block("Config");
        Map<String, String> modes = new LinkedHashMap<>();
        Stream.of("pid", "ipc", "uts", "userns")
                .forEach(kind -> settings.givenText(kind + "_mode").ifPresent(mode -> modes.put(kind, mode)));
        Optional<String> image = Optional.of(settings.text("image"))
                .filter(any -> settings.json().hasNonNull("image"));
        // A list in HCL, and an object in some files in JSON.
        Optional<DriverSettings.Login> login = settings.givenBlock("auth/0")
                .or(() -> settings.givenBlock("auth"))
                .map(auth -> new DriverSettings.Login(
                        Variables.resolve(auth.text("username"), environment),
                        Variables.resolve(auth.text("password"), environment)));
        return new DriverSettings(
                settings.origin(),
                settings.json().properties().stream().map(Map.Entry::getKey).toList(),
                image,
                image.map(name -> Variables.resolve(name, environment)),
                settings.json().hasNonNull("command"),
                !settings.text("load").isEmpty(),
                login,
                settings.isTrue("force_pull"),
                settings.isTrue("host_network"),
                settings.texts("volumes"),
                mountPoints(task),
                modes,
                Privileges.of(settings));
    }

    private static List<String> mountPoints(Block task) {
        return Stream.concat(
                        mounts(task.block("Config")).stream().map(TaskBlock.Mount::destination),
                        task.blocks("VolumeMounts").stream().map(mount -> mount.text("Destination")))
                .map(Mounts::normalize)
                .toList();
    }

    private static List<TaskBlock.Mount> mounts(Block settings) {
        return Stream.concat(
                        settings.texts("volumes").stream()
                                .map(volume -> new TaskBlock.Mount(
                                        volume.replaceFirst("(?s):.*", ""),
                                        volume.replaceFirst("(?s)^[^:]*:([^:]*).*", "$1"),
                                        volume.endsWith(":ro"),
                                        Optional.empty(),
                                        false)),
                        Stream.of("mount", "mounts")
                                .flatMap(field -> settings.blocks(field).stream())
                                .map(mount -> new TaskBlock.Mount(
                                        mount.text("source"),
                                        mount.text("target"),
                                        mount.isTrue("readonly"),
                                        Optional.of(mount.origin()),
                                        mount.text("type").equals("bind"))))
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
                CHANGING.matcher(content.text()).find(),
                template.time("Splay").orElse(USUAL_SPLAY).plus(template.timeOrZero("Wait/Min")),
                content.calls(),
                Hidden.of(content.secrets()),
                Hidden.of(content),
                Hidden.of(template.text("SourcePath")));
    }
}

package io.nonet.scenarios.trial;

import io.nonet.chaos.Fault;
import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.scenarios.workload.internal.Engines;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes Consul or Vault away for longer than templates retry. Needs {@link ShortTimers}. */
final class LongOutage {
    /** A lease, and 13 attempts, in each of which Vault's client library tries three times within 4.5 s; and a margin. */
    private static final Duration FOR_VAULT = Duration.ofSeconds(80);

    /** 13 attempts take 4 s. The rest is for tasks that ask Consul themselves. */
    private static final Duration FOR_CONSUL = Duration.ofSeconds(15);

    private static final Pattern ASKS_CONSUL = Pattern.compile(
            "(?<![\\w.$\"`/-])(key|keyOrDefault|keyExists|ls|safeLs|tree|safeTree|services?|connect|nodes?|datacenters|caLeaf|caRoots)(\\s|\\)|$)");

    private LongOutage() {}

    static void ofVault(Stage stage) {
        Engines engines = new Engines(stage.cluster.vault().client().mounts());
        List<Group> groups = stage.aimAt(Group::usesVault);
        List<LiveTemplate> templates = LiveTemplate.in(stage, groups).stream()
                .filter(one -> !one.secrets(engines).isEmpty())
                .toList();
        stage.withFaults(
                List.of(new ProcessFault(
                        stage.cluster.vault().machine().node().name(), Service.VAULT, ProcessFault.Action.KILL)),
                "Vault was killed",
                () -> {
                    await(stage, templates, "Vault", FOR_VAULT, ShortTimers.OF_VAULT);
                    groups.stream()
                            .map(stage.jobs::of)
                            .filter(job -> templates.stream()
                                    .noneMatch(
                                            one -> one.job().equals(job) && ShortTimers.failedReads(one.client()) > 0))
                            .forEach(
                                    job -> stage.notShown(
                                            job,
                                            "no template of a running task asked for a key-value secret at a fixed path, and other leases and tokens last longer"));
                });
    }

    /** All agents die, the servers first, so that Nonet's clients keep the instances that they know. */
    static void ofConsul(Stage stage) {
        List<LiveTemplate> templates = LiveTemplate.in(stage, stage.aimAt(any -> true)).stream()
                .filter(one -> Lookup.actions(one.json()).stream().anyMatch(ASKS_CONSUL.asPredicate()))
                .toList();
        Topology topology = stage.cluster.topology();
        topology.nodes().forEach(stage::disturbs);
        List<Fault> kills = Stream.concat(topology.consulServers().stream(), topology.nomadClients().stream())
                .distinct()
                .<Fault>map(node -> new ProcessFault(node.name(), Service.CONSUL, ProcessFault.Action.KILL))
                .toList();
        stage.withFaults(kills, "Consul was killed on all servers and clients", () -> {
            long since = stage.cluster.timeline().nanos();
            await(stage, templates, "Consul", FOR_CONSUL, ShortTimers.OF_CONSUL);
            // Only these: when Consul returns it lists no instance until their checks have run, whatever the job is
            // like.
            stage.requestsSince(since).forEach(some -> stage.jobs.groups().stream()
                    .filter(some.probe()::reaches)
                    .forEach(group -> some.judge(Kind.INDIRECT, 2, stage.limits, request -> false)
                            .forEach(finding -> stage.found(stage.jobs.of(group), finding))));
        });
        stage.checkErrors().stream()
                .findFirst()
                .ifPresent(error -> stage.jobs.all.forEach(job -> stage.notShown(
                        job,
                        "your check failed while Consul was down, and Nonet cannot tell whether the check itself needs Consul ("
                                + error + ")")));
    }

    /** @param system {@code Consul} or {@code Vault} */
    private static void await(Stage stage, List<LiveTemplate> templates, String system, Duration limit, String note) {
        Predicate<LiveTemplate> gaveUp = one -> one.hasNewEvent("Template failed");
        // One task that fails ends the others of its allocation.
        stage.waits.until(
                "templates have used up their retries",
                limit.plus(stage.limits.hold()),
                Waits.that(() -> !templates.isEmpty()
                        && templates.stream()
                                .allMatch(one -> gaveUp.test(one)
                                        || one.task().reload().allocation().isEnded())));
        templates.stream().collect(Collectors.groupingBy(LiveTemplate::job)).forEach((job, own) -> {
            stage.found(job, Findings.note("short-timers", note));
            List<String> killed = own.stream()
                    .filter(gaveUp)
                    .map(one -> one.task().description())
                    .distinct()
                    .toList();
            if (!killed.isEmpty()) {
                stage.found(
                        job,
                        Findings.failure(
                                "template-gave-up",
                                "Nomad killed %s, since a template had used up its retries, and no replacement starts without %s. Let the clients retry for ever, by client { template { %s_retry { attempts = 0 } } } in their configuration."
                                        .formatted(Words.some(killed), system, system.toLowerCase(Locale.ROOT))));
            } else if (own.stream().anyMatch(one -> one.isWatched() && !retriesForEver(stage, one, system))) {
                stage.notShown(
                        job,
                        "its templates have not used up their retries; a block template in your clients' configuration keeps its own timers, so use --hold 7m");
            }
        });
    }

    private static boolean retriesForEver(Stage stage, LiveTemplate template, String system) {
        return stage.cluster
                        .nomad(template.client().node())
                        .agent()
                        .configuration()
                        .at("/Client/TemplateConfig/" + system + "Retry/Attempts")
                        .asInt(-1)
                == 0;
    }
}

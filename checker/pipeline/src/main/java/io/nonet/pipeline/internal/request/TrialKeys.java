package io.nonet.pipeline.internal.request;

import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.trial.internal.round.RecordRequests;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options that say what {@code nonet try} does. {@link RequestReader} reads them. */
public final class TrialKeys {
    public static final Key AGAINST = Key.joined(
                    "against",
                    "LIST",
                    "Disturbances, separated by commas, or all; docs/disturbances.md lists them. none only starts the jobs. basic is the seven that every job must expect."
                            + " Default: basic, and those that the job files select.")
            .among(Stream.concat(
                            Stream.of("all", "none", "basic"),
                            Disturbance.chosen("all").stream().map(Disturbance::label))
                    .toList());

    public static final Key FROM = Key.text(
            "from",
            "OLD",
            "The old version: a job file, a folder, or a Git revision of the same files. Also runs that, deploys the new"
                    + " version under requests and writes, and goes back. With --against release it does only that.");

    public static final Key REQUEST = Key.repeated(
                    "request",
                    "REQUEST",
                    "'[SERVICE] METHOD /PATH [BODY]': what Nonet sends to a service instead of the request of its"
                            + " check. Without SERVICE it is for --service, or the first service. @FILE as BODY reads a file."
                            + " Repeatable.")
            .shownAs(text -> ServiceRequest.parse(text).toString());

    public static final Key RECORDS = Key.repeated(
                    "records",
                    "REQUESTS",
                    "'[SERVICE] METHOD /PATH [BODY] -> METHOD /PATH [BODY]': a request that writes record {n}, and one that"
                            + " reads it. Nonet counts the records that are lost. Once for each service.")
            .shownAs(text -> RecordRequests.split(text).stream()
                    .map(half -> ServiceRequest.parse(half).toString())
                    .collect(Collectors.joining(" -> ")));

    public static final Key REQUEST_TIMEOUT = Key.text(
            "request-timeout",
            "TIME",
            "How long Nonet waits for a response. Default: 3s, and for a slow service as long as it needs.");

    public static final Key SERVICE = Key.text(
            "service",
            "NAME",
            "The service that disturbances aim at, and the only one that gets the request of its check."
                    + " Default: all.");

    public static final Key CHECK = Key.text(
                    "check",
                    "COMMAND",
                    "A shell command that exits with 0 if the job works. It runs before, during and after each"
                            + " disturbance, with consul, nomad and these variables: NONET_DISTURBANCE, NONET_PHASE (before,"
                            + " during, after), and for each service an address, such as NONET_SERVICE_WEB=127.0.0.1:41234.")
            .shownAs(command -> "…");

    public static final Key MAX_OUTAGE = Key.text(
            "max-outage",
            "TIME",
            "How long a service or a single instance may be down, such as 60s. Default: 5s after a"
                    + " crash, else not at all.");

    public static final Key RECOVERY = Key.flag(
            "recovery",
            "Recovery is the goal: a single instance may be down, if it comes back by itself and with its data.");

    public static final Key RETRY = Key.flag(
            "retry",
            "Callers try a failed request once more, as proxies do: it does not count if the next one succeeds.");

    public static final Key CACHE = Key.repeated(
            "cache", "SERVICE|PATH", "A service, or a path in a task, whose data may be lost. Repeatable.");

    public static final Key NO_WRITES =
            Key.flag("no-writes", "Write no numbered records to the jobs' databases and brokers.");

    public static final Key THROUGH = Key.text(
                    "through",
                    "BALANCER",
                    "traefik, traefik-fast or fabio: send requests through a real one that reads the services' own tags, with the host name of their rule. traefik polls every 15 s, and traefik-fast every 0.5 s.")
            .among(Balancer.class);

    public static final Key HOLD = Key.text("hold", "TIME", "Keep each fault this much longer, such as 60s.");

    /** They do nothing unless a job is disturbed. */
    public static final List<Key> NEED_DISTURBANCE = List.of(CHECK, REQUEST, RECORDS, THROUGH, FROM);

    /** The keys of a job, without the keys that choose its topology. */
    public static final List<Key> OF_JOB = Stream.of(
                    List.of(
                            AGAINST,
                            FROM,
                            REQUEST,
                            RECORDS,
                            REQUEST_TIMEOUT,
                            SERVICE,
                            CHECK,
                            MAX_OUTAGE,
                            RECOVERY,
                            RETRY,
                            CACHE,
                            NO_WRITES,
                            THROUGH,
                            HOLD,
                            ClusterChoice.PARALLEL,
                            RunKeys.SEED),
                    InputKeys.ALL,
                    List.of(JobCluster.ALLOW_PRIVILEGED))
            .flatMap(List::stream)
            .toList();

    /** The keys that a job can have in {@code nonet.yaml}. */
    public static final List<Key> IN_FILE = Stream.concat(
                    OF_JOB.stream(), TopologyKeys.ALL.stream().filter(key -> !key.equals(TopologyKeys.NO_CONFIG)))
            .toList();

    private TrialKeys() {}
}

package io.nonet.scenarios.nomad;

import static io.nonet.scenarios.nomad.JobTrial.RECOVERY_TIMEOUT;
import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static java.util.function.Predicate.not;

import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.scenarios.Replacement;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobTimes;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What {@code nonet try} does to a job, in this order. Disturbances of clients come before the loss of Nomad's leader: a new leader waits
 * minutes for clients that have not contacted it yet.
 */
public enum JobDisturbance {
    KILLED_TASK(Kind.CRASH, JobDisturbance::killTask),
    /** Drains the client that runs most of the job, the busiest client. */
    DRAINED_CLIENT(Kind.GRACEFUL, JobDisturbance::drainClient),
    /** Powers off the busiest client until the job runs elsewhere. */
    LOST_CLIENT(Kind.CRASH, untilReplaced((trial, client) -> new MachineFault(client.name()))),
    /** Submits a new version of the job, which differs in its {@code meta} only. */
    ROLLING_UPDATE(Kind.GRACEFUL, JobDisturbance::update),
    /** Cuts the busiest client off from all other nodes until the job runs elsewhere. */
    ISOLATED_CLIENT(Kind.GRACEFUL, untilReplaced(JobDisturbance::isolate)),
    /** Pauses the Nomad agent of the busiest client until the job runs elsewhere. */
    FROZEN_AGENT(
            Kind.GRACEFUL,
            untilReplaced((trial, client) -> new ProcessFault(client.name(), Service.NOMAD, Action.PAUSE))),
    RESTARTED_DOCKER(Kind.CRASH, JobDisturbance::restartDocker),
    /** Kills the Consul agent of the busiest client. */
    LOST_CONSUL_AGENT(Kind.INDIRECT, JobDisturbance::loseConsulAgent),
    /** Drops 30 % of the UDP datagrams between the busiest client and all other nodes. */
    LOST_DATAGRAMS(Kind.INDIRECT, JobDisturbance::loseDatagrams),
    LOST_CONSUL_LEADER(
            Kind.INDIRECT, untilNewLeader(Cluster::consulSystem, (trial, leader) -> kill(leader, Service.CONSUL))),
    ISOLATED_CONSUL_LEADER(Kind.INDIRECT, untilNewLeader(Cluster::consulSystem, JobDisturbance::isolate)),
    /** Fills the disk under the database of Consul's leader. */
    FULL_DISK(Kind.INDIRECT, JobDisturbance::fillDisk),
    ISOLATED_NOMAD_LEADER(Kind.INDIRECT, untilNewLeader(Cluster::nomadSystem, JobDisturbance::isolate)),
    LOST_NOMAD_LEADER(
            Kind.INDIRECT, untilNewLeader(Cluster::nomadSystem, (trial, leader) -> kill(leader, Service.NOMAD)));

    private static final String ALL = "all";
    private static final int LOSS_PERCENT = 30;

    private static final Set<JobDisturbance> NOT_BY_DEFAULT = Set.of(
            ISOLATED_CLIENT,
            FROZEN_AGENT,
            RESTARTED_DOCKER,
            LOST_DATAGRAMS,
            ISOLATED_CONSUL_LEADER,
            FULL_DISK,
            ISOLATED_NOMAD_LEADER);

    private final Kind kind;
    /** Disturbs a job, records in the trial what shows its effect, and undoes the disturbance. Has no state. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final Consumer<JobTrial> action;

    JobDisturbance(Kind kind, Consumer<JobTrial> action) {
        this.kind = kind;
        this.action = action;
    }

    /** What a job must survive. */
    enum Kind {
        /** Instances crash: their requests may fail, but others must answer. */
        CRASH,
        /** Nomad stops instances: no request may fail. */
        GRACEFUL,
        /** No task is affected: all of them must go on, and no request may fail. */
        INDIRECT
    }

    /** For example {@code killed-task}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Kind kind() {
        return kind;
    }

    /** Whether the job has anything that this disturbance affects. */
    boolean appliesTo(JobSpec job) {
        return this != RESTARTED_DOCKER || job.json().findValuesAsText("Driver").contains("docker");
    }

    void run(JobTrial trial) {
        action.accept(trial);
    }

    /**
     * Parses the option {@code --against}.
     *
     * @param list labels separated by commas, or {@code all}; blank for those that every job must expect
     * @throws JobFileException if a label is unknown; lists the known ones
     */
    public static List<JobDisturbance> chosen(String list) {
        if (list.isBlank()) {
            return Arrays.stream(values()).filter(not(NOT_BY_DEFAULT::contains)).toList();
        }
        Set<String> wanted =
                Arrays.stream(list.split(",", -1)).map(String::strip).collect(Collectors.toSet());
        List<String> known = Arrays.stream(values()).map(JobDisturbance::label).toList();
        wanted.stream()
                .filter(word -> !word.equals(ALL) && !known.contains(word))
                .findFirst()
                .ifPresent(word -> {
                    throw new JobFileException("--against: expected " + ALL + " or some of " + String.join(", ", known)
                            + ", found '" + word + "'");
                });
        return Arrays.stream(values())
                .filter(one -> wanted.contains(ALL) || wanted.contains(one.label()))
                .toList();
    }

    private static Fault isolate(JobTrial trial, NodeSpec node) {
        return NetworkFault.drop(trial.isolate(node));
    }

    private static Fault kill(NodeSpec node, Service service) {
        return new ProcessFault(node.name(), service, Action.KILL);
    }

    /** Injects a fault on the busiest client until the whole job runs on others. */
    private static Consumer<JobTrial> untilReplaced(BiFunction<JobTrial, NodeSpec, Fault> fault) {
        return trial -> {
            NodeSpec client = trial.busiestClient();
            Replacement.expected(trial.cluster(), trial.story()).awaitHeartbeats(List.of(client));
            trial.withFault(fault.apply(trial, client), () -> trial.awaitElsewhere(client));
        };
    }

    /** Injects a fault on a leader until the other servers have elected another. */
    private static Consumer<JobTrial> untilNewLeader(
            Function<Cluster, AgentSystem> systemOf, BiFunction<JobTrial, NodeSpec, Fault> fault) {
        return trial -> {
            AgentSystem system = systemOf.apply(trial.cluster());
            NodeSpec leader = leader(system);
            List<NodeSpec> others = trial.without(leader, system.servers());
            trial.withFault(fault.apply(trial, leader), () -> {
                trial.awaitCluster("wait until the other servers elect a leader", () -> await(
                                "another leader", RECOVERY_TIMEOUT)
                        .until(() -> system.leader(others).name(), successor -> !successor.equals(leader.name())));
                trial.letClientsAsk();
            });
        };
    }

    private static NodeSpec leader(AgentSystem system) {
        return await("a leader that all servers agree on", SOON).until(system::leader, any -> true);
    }

    private static void restartDocker(JobTrial trial) {
        Fault restart = new ProcessFault(trial.busiestClient().name(), Service.DOCKERD, Action.RESTART);
        trial.withFault(restart, () -> {});
    }

    private static void loseConsulAgent(JobTrial trial) {
        NodeSpec node = trial.busiestClient();
        trial.withFault(kill(node, Service.CONSUL), () -> {
            trial.step("wait until Consul reports " + node.name() + " as failed", () -> await(
                            "failure of " + node.name(), RECOVERY_TIMEOUT)
                    .until(() -> trial.cluster().consul().agent().members().stream()
                            .noneMatch(member -> member.name().equals(node.name()) && member.isAlive())));
            trial.letClientsAsk();
        });
    }

    private static void loseDatagrams(JobTrial trial) {
        Partition links = trial.isolate(trial.busiestClient());
        Scope datagrams = new Scope(Scope.Protocols.UDP, Scope.Services.ALL);
        trial.withFault(NetworkFault.of(links, datagrams, new Effect.Loss(LOSS_PERCENT)), trial::letClientsAsk);
    }

    private static void fillDisk(JobTrial trial) {
        NodeSpec leader = leader(trial.cluster().consulSystem());
        trial.withFault(new DiskFault(leader.name(), Service.CONSUL, DiskFault.Failure.FULL), trial::letClientsAsk);
    }

    private static void killTask(JobTrial trial) {
        Task victim = Task.pickRunning(trial.job.nomad(), trial.targets(), trial.random);
        trial.hits(List.of(victim.allocation()));
        Optional<TaskState.Event> before = victim.reload().lastEvent("Terminated");
        trial.step("kill " + victim.description(), victim::kill);
        trial.step("wait until the task has ended", () -> await("the end of the task", SOON)
                .until(() -> !victim.reload().lastEvent("Terminated").equals(before)));
        trial.tookEffect(victim.description() + " got SIGKILL and ended");
    }

    private static void drainClient(JobTrial trial) {
        NodeSpec node = trial.busiestClient();
        List<String> there =
                trial.job.runningOn(node).stream().map(Allocation::id).toList();
        DrainSpec spec = DrainSpec.within(new JobTimes(trial.job.spec()).drainDeadline(there.size()));
        Drain drain = new Drain(trial.cluster(), trial.story(), node, spec);
        String id = trial.registered(node).id();
        try {
            drain.begin();
            trial.step("wait until Nomad starts to move allocations", () -> await(
                            "allocations that Nomad stops", RECOVERY_TIMEOUT)
                    .until(() -> trial.job.allocations().stream()
                            .anyMatch(allocation -> there.contains(allocation.id())
                                    && !allocation.desiredStatus().equals("run"))));
            trial.tookEffect(node.name() + " was drained while it ran "
                    + (there.size() == 1 ? "1 allocation" : there.size() + " allocations") + " of the job");
            drain.awaitComplete();
        } catch (RuntimeException | AssertionError e) {
            trial.cluster().nomad().nodes().stopDrain(id, true);
            throw e;
        }
        drain.end();
    }

    private static void update(JobTrial trial) {
        RunningJob job = trial.job;
        String moment = Long.toString(trial.now());
        trial.step("submit a new version of the job", () -> job.change(spec -> spec.withMeta("nonet-try", moment)));
        long version = job.nomad().jobs().read(job.id()).orElseThrow().version();
        trial.step("wait until the new version runs", () -> await("version " + version, RECOVERY_TIMEOUT)
                .until(() -> running(job, version) > 0));
        trial.tookEffect("version " + version + " replaced the one before");
        trial.step("wait until the update is successful", () -> await(
                        "version " + version, RECOVERY_TIMEOUT.multipliedBy(trial.count))
                .until(() -> isRolledOut(trial, version)));
    }

    private static long running(RunningJob job, long version) {
        return job.running().stream()
                .filter(allocation -> Objects.equals(allocation.jobVersion(), version))
                .count();
    }

    /** Whether all allocations run this version. Promotes canaries that wait for it, as an operator would. */
    private static boolean isRolledOut(JobTrial trial, long version) {
        Optional<Deployment> deployment = trial.job.deployment().filter(found -> found.jobVersion() >= version);
        String status = deployment.map(Deployment::status).orElse("successful");
        if (status.equals("failed") || status.equals("cancelled")) {
            throw new AssertionError("Nomad gave up on version " + version + ": "
                    + deployment.map(Deployment::statusDescription).orElse(""));
        }
        deployment
                .filter(found -> found.statusDescription().contains("requires manual promotion"))
                .filter(found -> found.groups().values().stream()
                        .allMatch(group -> group.promoted() || group.healthy() >= group.desiredCanaries()))
                .ifPresent(found -> trial.job.nomad().deployments().promote(found.id()));
        return status.equals("successful") && running(trial.job, version) == trial.count;
    }
}

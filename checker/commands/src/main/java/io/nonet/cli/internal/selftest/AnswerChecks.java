package io.nonet.cli.internal.selftest;

import io.nonet.client.consul.BlockingQuery;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.ServiceCheck;
import io.nonet.client.consul.ServiceRegistration;
import io.nonet.client.consul.SessionSpec;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Event;
import io.nonet.client.nomad.EventFilter;
import io.nonet.client.nomad.EventStream;
import io.nonet.client.nomad.JobHistory;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.junit.internal.FailureWords;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The part of {@code nonet selftest} that makes each kind of API call whose response Nonet reads, on a cluster that has data to return. The
 * API clients check the fields.
 */
final class AnswerChecks {
    private static final String NAME = "selftest";

    private final Cluster cluster;
    private final Set<String> problems = new LinkedHashSet<>();
    private int calls;

    private AnswerChecks(Cluster cluster) {
        this.cluster = cluster;
    }

    static String consul(Cluster cluster, AgentSystems systems) {
        AnswerChecks answers = new AnswerChecks(cluster);
        answers.servers(systems.consul());
        answers.catalog(cluster.consul());
        answers.keysAndSessions(cluster.consul());
        return answers.summary();
    }

    static String nomad(Cluster cluster, AgentSystems systems) {
        AnswerChecks answers = new AnswerChecks(cluster);
        answers.servers(systems.nomad());
        answers.nodesAndVariables(cluster.nomad());
        answers.jobs(cluster.nomad());
        return answers.summary();
    }

    /** Checks what Nomad says about a running job whose service has the provider {@code nomad}. */
    static String ofJob(RunningJob job) {
        AnswerChecks answers = new AnswerChecks(job.cluster());
        answers.running(job.nomad(), job.id());
        return answers.summary();
    }

    private void servers(AgentSystem system) {
        NodeSpec server = system.servers().get(0);
        ask("the leader", system::leader);
        ask("the members", () -> system.members(server));
        ask("Raft's statistics", () -> system.raft(server));
        ask("Raft's servers", () -> system.configuration(server).servers());
        ask("autopilot's servers", () -> system.autopilot().servers());
    }

    private void catalog(ConsulClient consul) {
        String node = cluster.topology().consulServers().get(0).name();
        ask("autopilot's state", () -> consul.operator().autopilotState());
        ask("the peers", () -> consul.status().peers());
        ask("the catalog's nodes", () -> consul.catalog().nodes());
        ask("the catalog's services", () -> consul.catalog().services());
        ask("a service of the catalog", () -> consul.catalog().service("nomad"));
        ask("a service's health", () -> consul.health().passing("nomad"));
        ask("a node's checks", () -> consul.health().node(node));
        ask("all checks", () -> consul.health().allChecks());
        ask(
                "a blocking query",
                () -> consul.health()
                        .service("nomad", BlockingQuery.starting(Duration.ofSeconds(1)))
                        .value());
        ask("an agent's checks", () -> {
            consul.services()
                    .register(ServiceRegistration.of(NAME, 1).withCheck(ServiceCheck.ttl(NAME, Duration.ofHours(1))));
            return consul.services().checks();
        });
        ask("an agent's services", () -> consul.services().ids());
    }

    private void keysAndSessions(ConsulClient consul) {
        ask("a key", () -> {
            consul.kv().put(NAME + "/key", "value");
            return consul.kv()
                    .getWithMetadata(NAME + "/key", Consistency.CONSISTENT)
                    .value();
        });
        ask("a list of keys", () -> consul.kv().keys(""));
        ask("a lock", () -> {
            String session = consul.sessions().create(SessionSpec.named(NAME).withTtl(Duration.ofMinutes(10)));
            consul.kv().acquire(NAME + "/lock", "", session);
            return consul.kv().get(NAME + "/lock").filter(key -> key.session().equals(session));
        });
        ask("the sessions", () -> consul.sessions().list());
    }

    private void nodesAndVariables(NomadClient nomad) {
        ask("an agent's health", () -> nomad.agent().health());
        ask("autopilot's settings", () -> nomad.operator().autopilotConfiguration());
        ask("the scheduler's settings", () -> nomad.operator().schedulerConfiguration());
        ask("a node", () -> nomad.nodes().read(nomad.nodes().list().get(0).id()));
        ask("the namespaces", () -> nomad.namespaces().list());
        ask("a variable", () -> {
            nomad.variables().put(NAME, Map.of("item", "value"));
            return nomad.variables().read(NAME);
        });
        ask("the variables", () -> nomad.variables().list());
    }

    /** Calls about a job that no client has room for. */
    private void jobs(NomadClient nomad) {
        Supplier<JobSpec> tooBig = () -> SmallJobs.sleeping(cluster, NAME, "batch")
                .with(job -> job.withObject("/TaskGroups/0/Tasks/0/Resources").put("MemoryMB", Integer.MAX_VALUE));
        ask("a plan's failures", () -> nomad.jobs().plan(tooBig.get()).failedGroups());
        ask("a dispatch", () -> {
            nomad.jobs().run(tooBig.get().with(job -> job.putObject("ParameterizedJob")));
            return nomad.jobs().dispatch(NAME, new byte[0], Map.of());
        });
    }

    private void running(NomadClient nomad, String id) {
        JobHistory history = nomad.jobs().history(id);
        Supplier<Allocation> allocation = () -> history.allocations().get(0);
        ask("the jobs", () -> nomad.jobs().list());
        ask("a job", () -> nomad.jobs().read(id));
        ask("a job's summary", history::summary);
        ask("a job's versions", history::versions);
        ask("a job's deployments", history::deployments);
        ask(
                "an evaluation",
                () -> nomad.evaluations().read(history.evaluations().get(0).id()));
        ask("the allocations", () -> nomad.allocations().list());
        ask("an allocation", () -> nomad.allocations().read(allocation.get().id()));
        ask(
                "a node's allocations",
                () -> nomad.nodes().allocations(allocation.get().nodeId()));
        ask(
                "an allocation's ports",
                () -> nomad.allocations().ports(allocation.get().id()));
        ask(
                "an allocation's checks",
                () -> nomad.allocations().checks(allocation.get().id()));
        ask("a service", () -> nomad.services().instances(id));
        ask("the events", () -> events(nomad, allocation.get()));
    }

    /** Restarts an allocation, and reads the events that say so. */
    private static List<Allocation> events(NomadClient nomad, Allocation allocation) {
        List<Event> events = new CopyOnWriteArrayList<>();
        EventStream stream = nomad.events().open(EventFilter.all(), events::add);
        try (stream) {
            nomad.allocations().restart(allocation.id());
            return Checks.await(
                    "an event tells of an allocation",
                    Polling.SOON,
                    () -> events.stream()
                            .flatMap(event -> event.allocation().stream())
                            .toList(),
                    found -> !found.isEmpty());
        }
    }

    private void ask(String what, Supplier<Object> call) {
        calls++;
        try {
            Object answer = call.get();
            if (Stream.of(List.of(), Set.of(), Map.of(), Optional.empty()).anyMatch(answer::equals)) {
                problems.add("The answer about " + what + " is empty.");
            }
        } catch (RuntimeException | AssertionError e) {
            problems.add(FailureWords.reason(e));
        }
    }

    private String summary() {
        Checks.require(problems.isEmpty(), String.join("\n", problems));
        return calls + " kinds of answer have the fields that Nonet needs";
    }
}

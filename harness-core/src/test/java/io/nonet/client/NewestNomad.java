package io.nonet.client;

import io.nonet.client.internal.Json;
import io.nonet.client.nomad.AgentHealth;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.AllocationCheck;
import io.nonet.client.nomad.AutopilotConfiguration;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.DispatchedJob;
import io.nonet.client.nomad.DriverState;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.EventFilter;
import io.nonet.client.nomad.EventStreamEnd;
import io.nonet.client.nomad.HostVolumes;
import io.nonet.client.nomad.Job;
import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.JobSubmission;
import io.nonet.client.nomad.JobSummary;
import io.nonet.client.nomad.Jobs;
import io.nonet.client.nomad.Node;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.PlacementFailure;
import io.nonet.client.nomad.SchedulerConfiguration;
import io.nonet.client.nomad.Services;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.Variable;
import io.nonet.client.nomad.VariableStub;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers with made-up values, in the shapes of Nomad 2.0. Full allocations, evaluations, networks and ports have no empty fields. */
final class NewestNomad {
    static final String VERSION = "2.0.5";

    private static final Instant NOON = Instant.parse("2030-01-02T12:00:00Z");
    private static final Instant EARLY = Instant.ofEpochSecond(1);
    private static final JobSpec WEB = new JobSpec(Json.object().put("ID", "web"));

    private static final String JOB = """
            {+ID:'web', Name:'web', Namespace:'default', +Type:'system', Priority:50, Datacenters:['*'], NodePool:'default', Meta:null,
             +Status:'running', StatusDescription:'', +Stop:false, +Version:2, Stable:true, SubmitTime:1000000000, +CreateIndex:3,
             ModifyIndex:5, JobModifyIndex:4, UI:null, VersionTag:null}""";
    private static final Job A_JOB =
            new Job("web", "web", "system", 50, List.of("*"), "running", "", false, 2, true, EARLY, 3, 5, 4);

    private static final String SUMMARY = """
            {+JobID:'web', Children:null, +Summary:{*g:{+Queued:1, +Starting:2, +Running:3, +Complete:4, +Failed:5, +Lost:6, +Unknown:7}}}""";
    private static final JobSummary A_SUMMARY =
            new JobSummary("web", Map.of("g", new JobSummary.Group(1, 2, 3, 4, 5, 6, 7)));

    private static final String SUBMISSION =
            "{+EvalID:'6b3f', EvalCreateIndex:9, +JobModifyIndex:8, Warnings:'', NextToken:''}";
    private static final JobSubmission A_SUBMISSION = new JobSubmission("6b3f", 9, 8, "");

    private static final String FAILURE = """
            {+NodesEvaluated:3, NodesFiltered:2, NodesInPool:3, NodePool:'default', NodesExhausted:1, +ConstraintFiltered:null,
             +DimensionExhausted:{*memory:1}, ScoreMetaData:null, CoalescedFailures:4}""";
    private static final PlacementFailure A_FAILURE = new PlacementFailure(3, 2, 1, Map.of(), Map.of("memory", 1), 4);

    private static final String ALLOCATION_BASE = """
            +ID:'5460', EvalID:'6b3f', +Name:'web.g[0]', +NodeID:'ff38', +NodeName:'client-0', +JobID:'web', +TaskGroup:'g',
            +DesiredStatus:'run', +ClientStatus:'pending', +CreateIndex:6, ModifyIndex:7, +CreateTime:1000000000, ModifyTime:1000000000""";
    private static final String STUBS = """
            [{%s, JobType:'system', +JobVersion:2, +DesiredDescription:'', ClientDescription:'', NextAllocation:'',
              +PreemptedByAllocation:'', PreemptedAllocations:null, RescheduleTracker:null,
              +DeploymentStatus:{+Healthy:null, +Canary:true, Timestamp:null},
              +TaskStates:{*gone:null, *t:{+State:'pending', +Failed:false, +Restarts:1, +StartedAt:'2030-01-02T12:00:00Z',
                +FinishedAt:null, Paused:'', +Events:[{+Type:'Received', +Time:1000000000, +DisplayMessage:'m', +Details:null}]}}}]""".formatted(ALLOCATION_BASE);
    private static final List<Allocation> THE_STUBS = List.of(new Allocation(
            "5460",
            "6b3f",
            "web.g[0]",
            "ff38",
            "client-0",
            "web",
            2L,
            "g",
            "run",
            "",
            "pending",
            "",
            Map.of(
                    "t",
                    new TaskState(
                            "pending",
                            false,
                            1,
                            NOON,
                            null,
                            List.of(new TaskState.Event("Received", EARLY, "m", Map.of())))),
            new Allocation.DeploymentHealth(null, true),
            "",
            "",
            "",
            "",
            null,
            EARLY,
            EARLY,
            6,
            7,
            0));
    private static final String ALLOCATION = "{%s, +Job:%s, +AllocModifyIndex:8}".formatted(ALLOCATION_BASE, JOB);
    private static final Allocation AN_ALLOCATION = new Allocation(
            "5460",
            "6b3f",
            "web.g[0]",
            "ff38",
            "client-0",
            "web",
            2L,
            "g",
            "run",
            "",
            "pending",
            "",
            Map.of(),
            null,
            "",
            "",
            "",
            "",
            A_JOB,
            EARLY,
            EARLY,
            6,
            7,
            8);

    /** The group that no node can run is null. */
    private static final String DEPLOYMENT = """
            {+ID:'0ea4', +JobID:'web', +JobVersion:2, +Status:'successful', +StatusDescription:'d', +CreateIndex:4, ModifyIndex:5,
             CreateTime:1000000000, +TaskGroups:{*infeasible:null, *g:{+Promoted:false, +DesiredCanaries:1, +PlacedCanaries:null,
               DesiredTotal:5, PlacedAllocs:4, +HealthyAllocs:3, +UnhealthyAllocs:2, RequireProgressBy:null}}}""";

    private static final Deployment A_DEPLOYMENT = new Deployment(
            "0ea4",
            "web",
            2,
            "successful",
            "d",
            Map.of("g", new Deployment.Group(false, 1, List.of(), 5, 4, 3, 2)),
            4,
            5);

    private static final String EVALUATION = """
            {+ID:'6b3f', Type:'system', TriggeredBy:'job-register', +JobID:'web', +Status:'complete', FailedTGAllocs:{*g:%s},
             PlanAnnotations:{DesiredTGUpdates:null}, +CreateIndex:4, ModifyIndex:5}""".formatted(FAILURE);
    private static final Evaluation AN_EVALUATION = new Evaluation(
            "6b3f",
            "system",
            "job-register",
            "web",
            "",
            "",
            "complete",
            "",
            "",
            "",
            "",
            Map.of("g", A_FAILURE),
            Map.of(),
            null,
            null,
            4,
            5);

    private static final String NODE_BASE = """
            +ID:'ff38', +Name:'client-0', Datacenter:'dc1', NodePool:'default', +SchedulingEligibility:'ineligible', +Status:'ready',
            StatusDescription:'', HostVolumes:null, +CreateIndex:4, ModifyIndex:5,
            +Drivers:{*docker:{Attributes:null, Detected:true, +Healthy:true, +HealthDescription:'Healthy', UpdateTime:null}}""";
    private static final Map<String, DriverState> DRIVERS =
            Map.of("docker", new DriverState(true, true, "Healthy", null));
    private static final String NODE = """
            {%s, HTTPAddr:'10.83.7.17:4646', +Attributes:{'*cpu.numcores':'2'}, +Meta:null, NodeMaxAllocs:0,
             +NodeResources:{Processors:{Topology:null}, +Memory:{+MemoryMB:900}}, +ReservedResources:null,
             +DrainStrategy:{+Deadline:0, +IgnoreSystemJobs:true, +ForceDeadline:null, +StartedAt:'2030-01-02T12:00:00Z'},
             +LastDrain:{+Status:'draining', StartedAt:'2030-01-02T12:00:00Z', UpdatedAt:null, Meta:null}}""".formatted(NODE_BASE);
    private static final Node A_NODE = new Node(
            "ff38",
            "client-0",
            "dc1",
            "10.83.7.17:4646",
            "ineligible",
            "ready",
            "",
            Map.of("cpu.numcores", "2"),
            Map.of(),
            DRIVERS,
            new Node.Resources(new Node.Memory(900)),
            null,
            new Node.DrainStrategy(Duration.ZERO, true, null, NOON),
            new Node.LastDrain("draining", NOON, null),
            4,
            5);

    private NewestNomad() {}

    static List<Endpoint> endpoints(NomadClient nomad) {
        return Stream.of(agent(nomad), jobs(nomad), placement(nomad), others(nomad))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Endpoint> agent(NomadClient nomad) {
        return List.of(
                new Endpoint("status/leader", "''", () -> nomad.status().leader(), Optional.empty()),
                new Endpoint(
                        "status/peers",
                        "['10.83.7.14:4647']",
                        () -> nomad.status().peers(),
                        List.of("10.83.7.14:4647")),
                new Endpoint(
                        "agent/self of a server",
                        """
                        {+config:{Region:'global', Consuls:[{Name:'default'}], Server:{Enabled:true}, Client:{Enabled:false},
                          +Version:{+Version:'2.0.5', BuildDate:null}}, +member:{+Name:'s.global', +Status:'alive'},
                         +stats:{raft:{+state:'Leader', +term:'2', +last_log_index:'9', +commit_index:'8', +applied_index:'7',
                          logstore_backend:'wal'}}}""",
                        () -> nomad.agent().self().raft(),
                        Optional.of(new RaftStatistics("Leader", 2, 9, 8, 7))),
                new Endpoint(
                        "agent/self of a client",
                        """
                        {+config:{Server:{Enabled:false}, Client:{Enabled:true}, +Version:{+Version:'2.0.5'}},
                         +member:{+Name:'', Addr:null, Port:0, Tags:null, +Status:'none'}, +stats:{client:{+last_heartbeat:'1.5s'}}}""",
                        () -> nomad.agent().self().sinceHeartbeat(),
                        Optional.of(Duration.ofMillis(1500))),
                new Endpoint(
                        "agent/members",
                        "{ServerName:'s', +Members:[{+Name:'s.global', Addr:'10.83.7.14', Port:4648, Tags:null, +Status:'left'}]}",
                        () -> nomad.agent().members(),
                        List.of(new Member("s.global", "10.83.7.14", 4648, Map.of(), MemberStatus.LEFT))),
                new Endpoint(
                        "agent/join",
                        "{+num_joined:1, error:'', warning:'deprecated'}",
                        () -> nomad.agent().join("10.83.7.15"),
                        true),
                new Endpoint(
                        "agent/health",
                        "{client:{+ok:true}}",
                        () -> nomad.agent().health(),
                        new AgentHealth(new AgentHealth.Part(true, ""), null)),
                new Endpoint(
                        "operator/raft/configuration",
                        "{+Servers:[{+ID:'a', +Node:'s.global', +Address:'10.83.7.14:4647', +Leader:false, +Voter:true, RaftProtocol:'3'}]}",
                        () -> nomad.operator().raftConfiguration().servers(),
                        List.of(new RaftServer("a", "s.global", "10.83.7.14:4647", false, true))),
                new Endpoint(
                        "operator/autopilot/health",
                        "{+Healthy:false, +FailureTolerance:0, +Servers:null, Leader:'', Voters:null}",
                        () -> nomad.operator().autopilotHealth(),
                        new AutopilotHealth(false, 0, List.of())),
                new Endpoint(
                        "operator/autopilot/configuration",
                        """
                        {+CleanupDeadServers:true, +LastContactThreshold:'200ms', +MaxTrailingLogs:250, +MinQuorum:3,
                         +ServerStabilizationTime:'10s', EnableRedundancyZones:false}""",
                        () -> nomad.operator().autopilotConfiguration(),
                        new AutopilotConfiguration(true, Duration.ofMillis(200), 250, 3, Duration.ofSeconds(10))),
                new Endpoint(
                        "operator/scheduler/configuration",
                        """
                        {+SchedulerConfig:{+SchedulerAlgorithm:'binpack', +MemoryOversubscriptionEnabled:false, +RejectJobRegistration:false,
                          +PauseEvalBroker:false, NodeLimitForFeasibilityChecks:0, +PreemptionConfig:{+SystemSchedulerEnabled:true,
                          +SysBatchSchedulerEnabled:false, +BatchSchedulerEnabled:false, +ServiceSchedulerEnabled:false}}, Index:5}""",
                        () -> nomad.operator().schedulerConfiguration(),
                        SchedulerConfiguration.DEFAULT));
    }

    private static List<Endpoint> jobs(NomadClient nomad) {
        Jobs jobs = nomad.jobs();
        return List.of(
                new Endpoint(
                        "jobs/parse",
                        "{+ID:'web', Type:null, NodePool:null}",
                        () -> jobs.parse("", false).id(),
                        "web"),
                new Endpoint(
                        "job/plan",
                        """
                        {JobModifyIndex:0, Diff:{+Type:'Added', Fields:null}, +FailedTGAllocs:{*g:%s}, Warnings:'', CreatedEvals:null,
                         +Annotations:{PreemptedAllocs:null, +DesiredTGUpdates:{*g:{+Ignore:1, +Place:2, +Migrate:3, +Stop:4,
                          +InPlaceUpdate:5, +DestructiveUpdate:6, +Canary:7, +Preemptions:8, Reconnect:0, RescheduleNow:0}}}}""".formatted(FAILURE),
                        () -> jobs.plan(WEB),
                        new JobPlan(
                                0,
                                new JobPlan.Diff("Added"),
                                new JobPlan.Annotations(Map.of("g", new JobPlan.GroupUpdates(1, 2, 3, 4, 5, 6, 7, 8))),
                                Map.of("g", A_FAILURE),
                                "")),
                new Endpoint("POST jobs", SUBMISSION, () -> jobs.run(WEB), A_SUBMISSION),
                new Endpoint("job/scale", SUBMISSION, () -> jobs.scale("web", "g", 1, ""), A_SUBMISSION),
                new Endpoint("job/revert", SUBMISSION, () -> jobs.revert("web", 1), A_SUBMISSION),
                new Endpoint(
                        "DELETE job",
                        "{+EvalID:'6b3f', EvalCreateIndex:9, +JobModifyIndex:8, VolumeEvalID:''}",
                        () -> jobs.stop("web", true),
                        A_SUBMISSION),
                new Endpoint(
                        "job/dispatch",
                        "{+DispatchedJobID:'web/d-1', +EvalID:'6b3f', +JobCreateIndex:8}",
                        () -> jobs.dispatch("web", new byte[0], Map.of()),
                        new DispatchedJob("web/d-1", "6b3f", 8)),
                new Endpoint(
                        "job/periodic/force", "{+EvalID:'6b3f', Index:9}", () -> jobs.launchPeriodic("web"), "6b3f"),
                new Endpoint("job/evaluate", "{+EvalID:'6b3f', Warnings:''}", () -> jobs.evaluate("web"), "6b3f"),
                new Endpoint(
                        "jobs",
                        """
                        [{+ID:'web', +Namespace:'team', ParentID:'', Name:'web', +Type:'system', Priority:50, +Stop:true, +Status:'dead',
                          StatusDescription:'', NodePool:'all', Multiregion:null, JobSummary:%s, SubmitTime:1000000000, +CreateIndex:3,
                          ModifyIndex:5, JobModifyIndex:4}]""".formatted(SUMMARY),
                        jobs::list,
                        List.of(new JobStub(
                                "web", "team", "", "web", "system", 50, true, "dead", "", A_SUMMARY, EARLY, 3, 5, 4))),
                new Endpoint("job", JOB, () -> jobs.read("web"), Optional.of(A_JOB)),
                new Endpoint(
                        "job as a specification",
                        "{+ID:'web', +Version:0, +TaskGroups:[{Name:'g', Disconnect:null}]}",
                        () -> jobs.spec("web").map(JobSpec::id),
                        Optional.of("web")),
                new Endpoint("job/summary", SUMMARY, () -> jobs.history("web").summary(), A_SUMMARY),
                new Endpoint(
                        "job/versions",
                        "{+Versions:[" + JOB + "], Diffs:null}",
                        () -> jobs.history("web").versions(),
                        List.of(A_JOB)),
                new Endpoint("job/allocations", STUBS, () -> jobs.history("web").allocations(), THE_STUBS),
                new Endpoint(
                        "job/deployments",
                        "[" + DEPLOYMENT + "]",
                        () -> jobs.history("web").deployments(),
                        List.of(A_DEPLOYMENT)),
                new Endpoint(
                        "job/evaluations",
                        "[" + EVALUATION + "]",
                        () -> jobs.history("web").evaluations(),
                        List.of(AN_EVALUATION)));
    }

    private static List<Endpoint> placement(NomadClient nomad) {
        return List.of(
                new Endpoint("allocations", STUBS, () -> nomad.allocations().list(), THE_STUBS),
                new Endpoint(
                        "allocation", ALLOCATION, () -> nomad.allocations().read("5460"), Optional.of(AN_ALLOCATION)),
                new Endpoint(
                        "allocation's ports",
                        """
                        {+AllocatedResources:{+Tasks:{*t:{Networks:null}, *old:{Networks:[{ReservedPorts:[{+Label:'db', +Value:5432}]}]}},
                          TaskLifecycles:{*t:null}, +Shared:{Networks:[{Mode:'bridge', DynamicPorts:[{+Label:'http', +Value:20001}]}],
                          +Ports:[{+Label:'http', +Value:20001, To:80}]}}}""",
                        () -> nomad.allocations().ports("5460"),
                        Map.of("db", 5432, "http", 20001)),
                new Endpoint(
                        "allocation/stop",
                        "{+EvalID:'6b3f', Index:9}",
                        () -> nomad.allocations().stop("5460"),
                        "6b3f"),
                new Endpoint(
                        "client/allocation/checks",
                        "{*a:{ID:'a', +Check:'alive', +Service:'web', +Mode:'healthiness', +Status:'pending', +Output:'', Group:'web.g[0]'}}",
                        () -> nomad.allocations().checks("5460"),
                        List.of(new AllocationCheck("alive", "web", "healthiness", "pending", "", 0))),
                new Endpoint(
                        "deployments",
                        "[" + DEPLOYMENT + "]",
                        () -> nomad.deployments().list(),
                        List.of(A_DEPLOYMENT)),
                new Endpoint(
                        "deployment", DEPLOYMENT, () -> nomad.deployments().read("0ea4"), Optional.of(A_DEPLOYMENT)),
                new Endpoint(
                        "deployment/promote",
                        "{+EvalID:'6b3f', RevertedJobVersion:null}",
                        () -> nomad.deployments().promote("0ea4"),
                        "6b3f"),
                new Endpoint(
                        "deployment/fail",
                        "{+EvalID:'6b3f', RevertedJobVersion:1}",
                        () -> nomad.deployments().fail("0ea4"),
                        "6b3f"),
                new Endpoint(
                        "evaluation", EVALUATION, () -> nomad.evaluations().read("6b3f"), Optional.of(AN_EVALUATION)),
                new Endpoint(
                        "evaluation/allocations",
                        STUBS,
                        () -> nomad.evaluations().allocations("6b3f"),
                        THE_STUBS));
    }

    private static List<Endpoint> others(NomadClient nomad) {
        return List.of(
                new Endpoint(
                        "nodes",
                        "[{" + NODE_BASE + ", Address:'10.83.7.17', Version:'2.0.5', +Drain:true, LastDrain:null}]",
                        () -> nomad.nodes().list(),
                        List.of(new NodeStub(
                                "ff38",
                                "client-0",
                                "dc1",
                                "10.83.7.17",
                                VERSION,
                                true,
                                "ineligible",
                                "ready",
                                "",
                                DRIVERS,
                                4,
                                5))),
                new Endpoint("node", NODE, () -> nomad.nodes().read("ff38"), Optional.of(A_NODE)),
                new Endpoint(
                        "node/allocations",
                        "[" + ALLOCATION + "]",
                        () -> nomad.nodes().allocations("ff38"),
                        List.of(AN_ALLOCATION)),
                new Endpoint(
                        "namespaces",
                        "[{+Name:'default', Capabilities:null, NodePoolConfiguration:null}]",
                        () -> nomad.namespaces().list(),
                        List.of("default")),
                new Endpoint(
                        "node/pools",
                        "[{+Name:'all', Meta:null, SchedulerConfiguration:null}]",
                        () -> nomad.nodePools().list(),
                        List.of("all")),
                new Endpoint(
                        "volumes",
                        "[{+ID:'7a', +Namespace:'default', +Name:'orders', PluginID:'mkdir', CapacityBytes:0, State:'ready'}]",
                        () -> nomad.hostVolumes().list(),
                        List.of(new HostVolumes.Volume("7a", "default", "orders"))),
                new Endpoint(
                        "service",
                        "[{+ID:'i', +NodeID:'ff38', +AllocID:'5460', +Address:'10.83.7.17', +Port:80, Tags:null}]",
                        () -> nomad.services().instances("web"),
                        List.of(new Services.Instance("i", "ff38", "5460", "10.83.7.17", 80))),
                new Endpoint(
                        "vars",
                        "[{+Namespace:'default', +Path:'a', +CreateIndex:4, +ModifyIndex:5}]",
                        () -> nomad.variables().list(),
                        List.of(new VariableStub("default", "a", 4, 5))),
                new Endpoint(
                        "var that is only a lock",
                        "{+Namespace:'default', +Path:'a', Lock:{TTL:15000000000}, +CreateIndex:4, +ModifyIndex:5}",
                        () -> nomad.variables().read("a"),
                        Optional.of(new Variable("default", "a", 4, 5, Map.of()))),
                new Endpoint(
                        "event/stream",
                        """
                        {Index:9, +Events:[%1$s, Payload:{Deployment:%2$s}}, %1$s, Payload:{Node:%3$s}}, %1$s, Payload:{Job:%4$s, Deleted:true}},
                          %1$s, Payload:{Evaluation:%5$s}}, %1$s, Payload:{Allocation:{%6$s}}}, %1$s, Payload:{Volume:{ID:'v'}}}]}""".formatted(
                                        "{+Topic:'t', +Type:'y', +Key:'k', FilterKeys:null, +Index:9",
                                        DEPLOYMENT,
                                        NODE,
                                        JOB,
                                        EVALUATION,
                                        ALLOCATION_BASE),
                        () -> payloads(nomad),
                        List.of(A_DEPLOYMENT, A_NODE, A_JOB, AN_EVALUATION, "web.g[0]")));
    }

    private static List<Object> payloads(NomadClient nomad) {
        List<Object> payloads = new ArrayList<>();
        EventStreamEnd end = nomad.events()
                .open(
                        EventFilter.all(),
                        event -> Stream.of(
                                        event.deployment(),
                                        event.node(),
                                        event.job(),
                                        event.evaluation(),
                                        event.allocation().map(Allocation::name))
                                .forEach(part -> part.ifPresent(payloads::add)))
                .end()
                .join();
        if (end.cause() != null) {
            throw end.cause();
        }
        return payloads;
    }
}

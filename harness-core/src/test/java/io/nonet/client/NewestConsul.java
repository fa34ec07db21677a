package io.nonet.client;

import io.nonet.client.consul.AgentSelf;
import io.nonet.client.consul.AutopilotState;
import io.nonet.client.consul.CatalogNode;
import io.nonet.client.consul.CatalogService;
import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.consul.Session;
import io.nonet.client.consul.SessionSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Answers with made-up values, in the shapes of Consul 1.22. */
final class NewestConsul {
    static final String VERSION = "1.22.7";

    private static final Instant NOON = Instant.parse("2030-01-02T12:00:00Z");

    private static final String MEMBER = """
            {+Name:'consul-0', Addr:'10.83.7.11', Port:8301, Tags:{*role:'consul'}, +Status:1, ProtocolCur:2}""";
    private static final Member A_MEMBER =
            new Member("consul-0", "10.83.7.11", 8301, Map.of("role", "consul"), MemberStatus.ALIVE);

    private static final String NODE = """
            {ID:'0330', +Node:'client-0', +Address:'10.83.7.17', Datacenter:'dc1', TaggedAddresses:null, Meta:null,
             Locality:{Region:'r', Zone:'z'}, CreateIndex:4, ModifyIndex:5}""";
    private static final CatalogNode A_NODE = new CatalogNode("0330", "client-0", "10.83.7.17", "dc1", Map.of());

    private static final String CHECK = """
            {+Node:'client-0', +CheckID:'c', +Name:'alive', +Status:'warning', Notes:'', +Output:'slow', +ServiceID:'web-1',
             +ServiceName:'web', ServiceTags:null, Type:'http', Interval:'1s', ExposedPort:0, Definition:{}}""";
    private static final HealthCheck A_CHECK =
            new HealthCheck("client-0", "c", "alive", CheckStatus.WARNING, "slow", "web-1", "web");

    private static final String INSTANCES = """
            [{+Node:%s, +Checks:[%s], +Service:{+ID:'web-1', +Service:'web', +Tags:null, +Address:'', Meta:null,
              Ports:[{Name:'http', Port:80, Default:true}], Weights:{Passing:1}, Proxy:{}, PeerName:''}}]""".formatted(NODE, CHECK);
    private static final List<ServiceInstance> THE_INSTANCES = List.of(new ServiceInstance(
            A_NODE, new ServiceInstance.Service("web-1", "web", "", 0, List.of(), Map.of()), List.of(A_CHECK)));

    private static final String ENTRIES = """
            [{+LockIndex:1, +Key:'a', Flags:2, +Value:null, +CreateIndex:3, +ModifyIndex:4}]""";
    private static final KeyValue AN_ENTRY = new KeyValue("a", "", 2, "", 3, 4, 1);

    private static final String SESSIONS = """
            [{+ID:'ec17', +Name:'', +Node:'consul-0', LockDelay:15000000000, Behavior:'release', TTL:'', NodeChecks:null,
              ServiceChecks:null, +CreateIndex:31, ModifyIndex:31}]""";
    private static final Session A_SESSION =
            new Session("ec17", "", "consul-0", Duration.ofSeconds(15), null, "release", List.of(), 31, List.of());

    private NewestConsul() {}

    static List<Endpoint> endpoints(ConsulClient consul) {
        return List.of(
                new Endpoint(
                        "status/leader",
                        "'10.83.7.11:8300'",
                        () -> consul.status().leader(),
                        Optional.of("10.83.7.11:8300")),
                new Endpoint("status/peers", "null", () -> consul.status().peers(), List.of()),
                new Endpoint(
                        "agent/members",
                        "[" + MEMBER + "]",
                        () -> consul.agent().members(),
                        List.of(A_MEMBER)),
                new Endpoint(
                        "agent/self of a server",
                        """
                        {+Config:{Datacenter:'dc1', NodeName:'consul-0', NodeID:'2ae7', +Server:true, +Version:'1.22.7', BindAddr:null},
                         Coord:null, +Member:%s, Meta:null, +Stats:{consul:{server:'true'},
                         raft:{+state:'Leader', +term:'2', +last_log_index:'9', +commit_index:'8', +applied_index:'7'}}}""".formatted(MEMBER),
                        () -> consul.agent().self().raft(),
                        Optional.of(new RaftStatistics("Leader", 2, 9, 8, 7))),
                new Endpoint(
                        "agent/self of a client",
                        """
                        {+Config:{Datacenter:'dc1', NodeName:'consul-0', NodeID:'2ae7', +Server:false, +Version:'1.22.7'},
                         +Member:%s, +Stats:{*build:null}}""".formatted(MEMBER),
                        () -> consul.agent().self(),
                        new AgentSelf(
                                new AgentSelf.Configuration("dc1", "consul-0", "2ae7", false, VERSION),
                                A_MEMBER,
                                Map.of())),
                new Endpoint(
                        "agent/services",
                        "{*web:{ID:'web', Tags:null}}",
                        () -> consul.services().ids(),
                        Set.of("web")),
                new Endpoint(
                        "agent/checks",
                        "{*c:" + CHECK + "}",
                        () -> consul.services().checks(),
                        Map.of("c", A_CHECK)),
                new Endpoint(
                        "catalog/nodes",
                        "[" + NODE + "]",
                        () -> consul.catalog().nodes(),
                        List.of(A_NODE)),
                new Endpoint(
                        "catalog/services",
                        "{*db:null, *web:['x']}",
                        () -> consul.catalog().services(),
                        Map.of("db", List.of(), "web", List.of("x"))),
                new Endpoint(
                        "catalog/service",
                        """
                        [{ID:'0330', +Node:'client-0', +Address:'10.83.7.17', NodeMeta:null, +ServiceID:'web-1', +ServiceName:'web',
                          ServiceTags:null, +ServiceAddress:'', ServiceMeta:null, +ServicePort:80, ServicePorts:null, ServiceLocality:null}]""",
                        () -> consul.catalog().service("web"),
                        List.of(new CatalogService(
                                "client-0", "10.83.7.17", "web-1", "web", "", 80, List.of(), Map.of()))),
                new Endpoint("health/service", INSTANCES, () -> consul.health().service("web"), THE_INSTANCES),
                new Endpoint(
                        "health/node", "[" + CHECK + "]", () -> consul.health().node("client-0"), List.of(A_CHECK)),
                new Endpoint(
                        "health/checks",
                        "[" + CHECK + "]",
                        () -> consul.health().checks("web"),
                        List.of(A_CHECK)),
                new Endpoint(
                        "health/state",
                        "[" + CHECK + ", null]",
                        () -> consul.health().allChecks(),
                        List.of(A_CHECK)),
                new Endpoint("kv", ENTRIES, () -> consul.kv().get("a"), Optional.of(AN_ENTRY)),
                new Endpoint("kv?recurse", ENTRIES, () -> consul.kv().list("a"), List.of(AN_ENTRY)),
                new Endpoint("kv?keys", "['a']", () -> consul.kv().keys("a"), List.of("a")),
                new Endpoint("kv?cas", "false", () -> consul.kv().compareAndSet("a", "b", 4), false),
                new Endpoint(
                        "session/create",
                        "{+ID:'ec17'}",
                        () -> consul.sessions().create(SessionSpec.named("s")),
                        "ec17"),
                new Endpoint("session/info", SESSIONS, () -> consul.sessions().info("ec17"), Optional.of(A_SESSION)),
                new Endpoint("session/renew", SESSIONS, () -> consul.sessions().renew("ec17"), Optional.of(A_SESSION)),
                new Endpoint("session/list", SESSIONS, () -> consul.sessions().list(), List.of(A_SESSION)),
                new Endpoint(
                        "operator/raft/configuration",
                        """
                        {+Servers:[{+ID:'2ae7', +Node:'consul-0', +Address:'10.83.7.11:8300', +Leader:true, ProtocolVersion:'3',
                          +Voter:true, LastIndex:9}], Index:0}""",
                        () -> consul.operator().raftConfiguration().servers(),
                        List.of(new RaftServer("2ae7", "consul-0", "10.83.7.11:8300", true, true))),
                new Endpoint(
                        "operator/autopilot/health",
                        """
                        {+Healthy:true, +FailureTolerance:1, +Servers:[{ID:'2ae7', +Name:'consul-0', +Address:'10.83.7.11:8300',
                          SerfStatus:'alive', Version:'1.22.7', Leader:true, LastContact:'0s', LastTerm:2, LastIndex:9, +Healthy:true,
                          +Voter:true, StableSince:'2030-01-02T12:00:00Z'}]}""",
                        () -> consul.operator().autopilotHealth(),
                        new AutopilotHealth(
                                true,
                                1,
                                List.of(new ServerHealth(
                                        "2ae7",
                                        "consul-0",
                                        "10.83.7.11:8300",
                                        "alive",
                                        VERSION,
                                        true,
                                        Duration.ZERO,
                                        2,
                                        9,
                                        true,
                                        true,
                                        NOON)))),
                new Endpoint(
                        "operator/autopilot/state",
                        """
                        {+Healthy:true, +FailureTolerance:1, OptimisticFailureTolerance:0, +Leader:'a', +Voters:null, +Servers:{*a:{+ID:'a',
                          +Name:'consul-0', +Address:'10.83.7.11:8300', +NodeStatus:'alive', +Version:'1.22.7', +LastContact:null,
                          +LastTerm:2, +LastIndex:9, +Healthy:true, +StableSince:'2030-01-02T12:00:00Z', +Status:'leader', Meta:null}}}""",
                        () -> consul.operator().autopilotState(),
                        new AutopilotState(
                                true,
                                1,
                                Map.of(
                                        "a",
                                        new AutopilotState.Server(
                                                "a",
                                                "consul-0",
                                                "10.83.7.11:8300",
                                                "alive",
                                                VERSION,
                                                null,
                                                2,
                                                9,
                                                true,
                                                NOON,
                                                "leader")),
                                "a",
                                List.of())));
    }
}

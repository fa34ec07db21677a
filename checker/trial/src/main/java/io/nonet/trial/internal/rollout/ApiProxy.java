package io.nonet.trial.internal.rollout;

import io.nonet.topology.Agent;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.internal.ConsulComponent;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.internal.NomadClientAgent;
import io.nonet.topology.internal.PlainApi;
import io.nonet.topology.internal.TokenNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps an agent's API reachable for Nonet while that agent runs with the user's own ports and TLS settings. An
 * HAProxy on the node accepts Nonet's usual mutual TLS, and forwards to the agent's actual port, with or without TLS. Only the other nodes
 * reach the agent directly.
 */
public final class ApiProxy {
    /** Nonet's calls come from here, so they use up no limit of another caller, and the logs tell them apart. */
    public static final String SOURCE = "127.0.0.77";

    private ApiProxy() {}

    private static int port(Agent agent) {
        return agent == Agent.CONSUL ? 8498 : 8497;
    }

    /** @param users the agents that have the user's own files */
    static void write(List<Agent> users, Function<Agent, Optional<VerbatimAgent>> written, NodeFiles files) {
        for (Agent agent : users) {
            written.apply(agent).ifPresent(own -> {
                files.file(NodeFiles.startScript(agent), start(own, files, users), NodeFiles.PUBLIC);
                if (files.node.is(agent.servers())) {
                    commands(agent, files);
                }
            });
        }
        if (files.topology.plainApi() && files.node.is(Role.NOMAD_CLIENT)) {
            PlainApi.writeProxy(files, users);
        }
        if (users.contains(Agent.CONSUL) && files.node.runs(Agent.NOMAD)) {
            files.remove(NomadClientAgent.TOKEN_HEADER);
            if (files.beforeNomad.remove("port:" + Port.CONSUL_HTTPS.number()) && files.node.is(Role.NOMAD_CLIENT)) {
                files.beforeNomad.add("port:" + port(Agent.CONSUL));
                files.variable("BEFORE_NOMAD", files.beforeNomad);
            }
            if (!users.contains(Agent.NOMAD)) {
                files.configuration(NodeFiles.NOMAD)
                        .withObject("/consul")
                        .put("address", "127.0.0.1:" + port(Agent.CONSUL))
                        .put("token", files.token(TokenNames.of(Agent.NOMAD, files.node)));
            }
        }
    }

    /** Leads a server's own commands here. */
    private static void commands(Agent agent, NodeFiles files) {
        files.file(
                "/etc/nonet/operator-" + agent.label() + ".env",
                "export %1$s_ADDR=https://127.0.0.1:%2$d %1$s_TOKEN=${%1$s_TOKEN-%3$s}\n"
                        .formatted(
                                agent == Agent.CONSUL ? "CONSUL_HTTP" : "NOMAD",
                                port(agent),
                                files.token(TokenNames.operator(agent))),
                NodeFiles.SECRET);
    }

    /** The image's variables would give Nomad and its tasks addresses and certificates that the files do not. */
    private static String start(VerbatimAgent own, NodeFiles files, List<Agent> users) {
        Agent agent = own.agent();
        boolean isConsul = agent == Agent.CONSUL;
        int plain = own.port("http", isConsul ? 8500 : Port.NOMAD_HTTPS.number());
        boolean hasTls = isConsul ? plain <= 0 : own.stated().isOn("tls.http", false);
        int api = isConsul && hasTls ? own.port("https", Port.CONSUL_HTTPS.number()) : plain;
        String pem = "/etc/nonet/tls/" + agent.label() + "-proxy.pem";
        String ports = (isConsul
                        ? Stream.of(
                                plain,
                                own.port("https", -1),
                                own.port("grpc_tls", ConsulComponent.GRPC_TLS),
                                own.port("server", Port.CONSUL_RPC.number()),
                                own.port("serf_lan", Port.CONSUL_SERF.number()),
                                own.port("serf_wan", 8302))
                        : Stream.of(
                                plain,
                                own.port("rpc", Port.NOMAD_RPC.number()),
                                own.port("serf", Port.NOMAD_SERF.number())))
                .filter(port -> port > 0)
                .distinct()
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return """
                unset %1$s
                mkdir -p %2$s && cp %3$s %2$s
                (umask 077 && cat %4$s %5$s >%6$s) || exit 1
                nft -f - <<END || exit 1
                table ip nonet_%7$s
                delete table ip nonet_%7$s
                table ip nonet_%7$s {
                  chain from_host {
                    type nat hook output priority -120; policy accept;
                    meta skuid "toxiproxy" ip daddr %8$s tcp dport %9$d redirect to :%10$d
                  }
                  chain guard {
                    type filter hook input priority 0; policy accept;
                    iifname "eth*" ip saddr != { %11$s } meta l4proto { tcp, udp } th dport { %12$s } drop
                  }
                }
                END
                cat >/run/nonet-%7$s-proxy.cfg <<END
                global
                  user haproxy
                  nbthread 1
                  maxconn 400
                listen api
                  retries 0
                  timeout connect 10s
                  timeout client 11m
                  timeout server 11m
                  bind 127.0.0.1:%10$d ssl crt %6$s ca-file %3$s verify required
                  server agent 127.0.0.1:%13$d source %14$s%15$s
                END
                haproxy -D -f /run/nonet-%7$s-proxy.cfg -p /run/nonet-%7$s-proxy.pid -st $(cat /run/nonet-%7$s-proxy.pid 2>/dev/null) || exit 1
                """.formatted(
                        users.stream()
                                .map(one -> "%1$s%2$s_ADDR %1$s_CACERT %1$s_CLIENT_CERT %1$s_CLIENT_KEY"
                                        .formatted(one.name(), one == Agent.CONSUL ? "_HTTP" : ""))
                                .collect(Collectors.joining(" ")),
                        VerbatimNode.CA_FOLDER,
                        NodeFiles.CA_FILE,
                        NodeFiles.CERTIFICATE_FILE,
                        NodeFiles.KEY_FILE,
                        pem,
                        agent.label(),
                        files.address(),
                        (isConsul ? Port.CONSUL_HTTPS : Port.NOMAD_HTTPS).number(),
                        port(agent),
                        String.join(", ", files.addresses.byNode().values()),
                        ports,
                        api,
                        SOURCE,
                        hasTls ? " ssl verify none crt " + pem : "");
    }
}

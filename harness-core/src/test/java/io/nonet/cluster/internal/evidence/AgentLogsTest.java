package io.nonet.cluster.internal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AgentLogsTest {
    private static final String SINCE = "2026-03-01T12:00:10.000Z";

    private static String at(String seconds, String text) {
        return ("2026-03-01T12:00:" + seconds + "Z " + text).strip();
    }

    private static List<String> select(boolean isServer, String... lines) {
        return AgentLogs.select(String.join("\n", lines), SINCE, isServer);
    }

    @Test
    void ofEarlierTestsItKeepsOnlyTheState() {
        String joined = at("03.000", "agent.server.serf.lan: serf: EventMemberJoin: b 10.0.0.2");
        String follows = at("05.000", "agent.server.raft: entering follower state");
        String leads = at("06.000", "agent.server.raft: entering leader state");
        String[] log = {
            "==> Starting Consul agent...",
            at("01.000", "agent.server.raft: entering leader state"),
            at("02.000", "agent.server.serf.lan: serf: EventMemberFailed: b 10.0.0.2"),
            joined,
            at("04.000", "agent.server.serf.lan: serf: EventMemberUpdate: b"),
            at("04.500", "agent.server.serf.wan: serf: EventMemberFailed: b.dc1 10.0.0.2"),
            follows,
            leads
        };

        assertThat(select(true, log)).containsExactly(joined, follows, leads, at("06.000", ""));
        assertThat(select(false, log)).doesNotContain(joined);
    }

    @Test
    void ofOtherLinesItKeepsOnlyWhenAProcessBeganAndEnded() {
        String started = at("14.000", "[INFO] client: started client: node_id=1");

        assertThat(select(
                        false,
                        at("11.000", "token=hunter2"),
                        at("12.000", "token=hunter2"),
                        "==> Starting Nomad agent...",
                        "    " + at("13.000", "token=hunter2"),
                        at("13.500", "token=hunter2"),
                        started,
                        at("15.000", "token=hunter2")))
                .containsExactly(at("12.000", ""), "==> Starting", at("13.000", ""), started, at("15.000", ""));
    }

    @Test
    void ofRaftsComplaintsItKeepsOneASecond() {
        String failed = "nomad.raft: failed to contact:";

        assertThat(select(true, at("11.100", failed + " server-id=b"), at("11.600", failed), at("12.100", failed)))
                .containsExactly(at("11.100", failed), at("12.100", failed), at("12.100", ""));
    }
}

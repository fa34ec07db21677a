package io.nonet.chaos.link.internal;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The commands that put a node's link faults in place. */
final class LinkRules {
    /** Commands take some milliseconds, but up to this on machines under full load. */
    static final Duration COMMAND = Duration.ofSeconds(15);

    /**
     * Lets only handshakes and bare acknowledgements pass, so that the other direction still works. For an open connection the message of
     * ICMP is no error, but keeps its pauses between two attempts short (RFC 6069), so it goes on as soon as the cut is healed.
     */
    private static final String CUT = """
              chain cut {
                tcp flags & syn == syn return
                tcp flags & (fin | rst) == 0 tcp doff 5 ip length 40 return
                tcp flags & (fin | rst) == 0 tcp doff 8 ip length 52 return
                reject with icmp type host-unreachable
              }
            """;

    private LinkRules() {}

    static void run(Machine machine, List<String> command, String what) {
        ExecResult result = machine.exec(COMMAND, command);
        if (!result.succeeded()) {
            throw new LinkException(machine.node().name(), "the command that " + what + " " + result.ending(), null);
        }
    }

    /**
     * The nftables script that replaces the table with the faults' rules atomically. This table is separate from {@code nonet}, the table
     * of the link service, so a restart of that service does not change it. Its rules run first.
     */
    static String table(NodeLinks state) {
        String empty = "table inet nonet_faults\ndelete table inet nonet_faults\n";
        return !state.hasRules()
                ? empty
                : empty + "table inet nonet_faults {\n" + CUT + chain("output", state.outgoing())
                        + chain("input", state.incoming()) + "}\n";
    }

    static List<String> delayCommand(Machine machine, NodeLinks state) {
        List<String> command = new ArrayList<>(List.of("/usr/local/lib/nonet/delay", machine.address()));
        command.addAll(state.delays());
        return command;
    }

    private static String chain(String hook, List<String> rules) {
        return "  chain " + hook + " {\n    type filter hook " + hook + " priority -150; policy accept;\n    "
                + String.join("\n    ", rules) + "\n  }\n";
    }
}

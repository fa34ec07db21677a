package io.nonet.chaos.link.internal;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Port;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Links;
import io.nonet.topology.internal.NodeFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Keeps the faults of a node's links on its disk, as a script that restores them whenever its Toxiproxy or its machine starts. */
final class SavedFaults {
    private static final int CONTROL = Port.TOXIPROXY_CONTROL.number();

    /** The lock waits for the background job of the last start. The kernel keeps rules and delays until the machine goes down. */
    private static final String KERNEL = """
            exec 9>/run/nonet-link.lock && flock 9
            nft 'table inet nonet_gate; delete table inet nonet_gate'
            if [ ! -e %s ]; then
                nft %s
                %s
            fi
            """;

    /**
     * Toxiproxy takes toxics only once it runs. Until it has them, the gate refuses connections to their proxies, and to the control port,
     * for which agents and Nonet wait. Only this script calls that port at 127.0.0.2.
     */
    private static final String TOXICS = """
            nft 'table inet nonet_gate { chain input { type filter hook input priority -20;
                ip daddr != 127.0.0.2 tcp dport { %s } reject with tcp reset; }; }' || exit 1
            api=http://127.0.0.2:%s
            (
                until %s curl %s; do
                    kill -0 $$ || exit
                    sleep 0.05
                done
                nft delete table inet nonet_gate
            ) >/dev/null &
            """;

    private SavedFaults() {}

    /** @throws MachineException if the machine does not take them, like a droplet that is off */
    static void save(Machine machine, NodeLinks state) {
        try {
            LinkRules.run(machine, command(machine, state), "saves the faults of its links");
        } catch (LinkException | MachineException e) {
            // This is slower, but also reaches a container that is off.
            machine.write(List.of(new MachineFile(Links.FAULTS, script(machine, state), NodeFiles.PUBLIC)));
        }
    }

    /** Whether a machine would start without faults: it has saved none, or this clean state. False if it does not answer. */
    static boolean areClean(Machine machine, NodeLinks clean) {
        try {
            ExecResult saved =
                    machine.exec(LinkRules.COMMAND, List.of("sh", "-c", "[ ! -e $0 ] || exec cat $0", Links.FAULTS));
            return saved.succeeded()
                    && (saved.stdout().isEmpty() || saved.stdout().equals(script(machine, clean)));
        } catch (MachineException e) {
            return false;
        }
    }

    /** Saves them on a machine that is up. */
    static List<String> command(Machine machine, NodeLinks state) {
        // Line by line, since Linux limits the length of one argument.
        List<String> command = new ArrayList<>(List.of(
                "sh",
                "-c",
                "printf '%s\\n' \"$@\" >$0.new && sync $0.new && mv $0.new $0 && sync ${0%/*}",
                Links.FAULTS));
        command.addAll(script(machine, state).lines().toList());
        return command;
    }

    private static String script(Machine machine, NodeLinks state) {
        return KERNEL.formatted(
                        Links.STARTED,
                        ShellWord.of(LinkRules.table(state)),
                        String.join(" ", LinkRules.delayCommand(machine, state)))
                + toxics(state) + "exec 9>&-\n";
    }

    private static String toxics(NodeLinks state) {
        List<ToxicProxy> faulty = state.proxies().stream()
                .filter(proxy -> !proxy.enabled() || !proxy.toxics().isEmpty())
                .toList();
        if (faulty.isEmpty()) {
            return "";
        }
        StringJoiner ports = new StringJoiner(", ").add(Integer.toString(CONTROL));
        StringJoiner calls = new StringJoiner(" \\\n        --next ", "--fail-early ", "");
        for (ToxicProxy proxy : faulty) {
            ports.add(proxy.listen().substring(proxy.listen().lastIndexOf(':') + 1));
            proxy.toxics().forEach(toxic -> calls.add(post(Toxiproxy.path(proxy) + "/toxics", toxic)));
            if (!proxy.enabled()) {
                calls.add(post(Toxiproxy.path(proxy), Map.of("enabled", false)));
            }
        }
        return TOXICS.formatted(ports, CONTROL, Links.AS_CONTROLLER, calls);
    }

    /** An error in the answer is no failure: the toxic is there from an earlier attempt, or the link's other node was removed. */
    private static String post(String path, Object body) {
        return "-s -m 10 -d " + ShellWord.of(Toxiproxy.json(body)) + " $api" + ShellWord.of(path);
    }
}

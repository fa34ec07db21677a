package io.nonet.histories.internal.workload;

import io.nonet.client.consul.Consistency;
import io.nonet.histories.internal.workload.Recorder.CallResult;
import io.nonet.histories.internal.workload.Registers.Entry;
import io.nonet.histories.internal.workload.Registers.VariableRegisters;
import io.nonet.topology.NodeSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Reads, writes, and compare-and-sets a few keys through one agent. Never writes a value twice. For one thread. */
final class RegisterClient implements Runnable {
    private static final int KEYS = 2;

    private final Recorder recorder;
    private final Registers registers;
    private final Map<String, Consistency> keys;
    private final List<String> names;
    private final Random random;
    private final boolean readsOnly;
    /** The last read of each key, for compare-and-set. */
    private final Map<String, Entry> seen = new HashMap<>();

    private int written;

    /** @param keys the consistency mode for each key */
    RegisterClient(
            Recorder recorder, Registers registers, Map<String, Consistency> keys, Random random, boolean readsOnly) {
        this.recorder = recorder;
        this.registers = registers;
        this.keys = Map.copyOf(keys);
        this.names = keys.keySet().stream().sorted().toList();
        this.random = random;
        this.readsOnly = readsOnly;
    }

    /**
     * Clients of Consul's key/value store: one on each of several agents, which reads in all consistency modes, and one on each
     * server that only makes stale reads.
     */
    static WorkloadClients ofConsul(WorkloadContext context) {
        List<Runnable> clients = new ArrayList<>();
        for (NodeSpec agent : context.consulAgents()) {
            clients.add(ofConsul(context, agent, "register", false, Consistency.values()));
        }
        // Clients of their own, because the others may be waiting for a leader, which stale reads do not need.
        for (NodeSpec server : context.systems().consul().servers()) {
            clients.add(ofConsul(context, server, "stale reader", true, Consistency.STALE));
        }
        return WorkloadClients.start(clients);
    }

    /** A client of the keys that are read in these modes. */
    private static RegisterClient ofConsul(
            WorkloadContext context, NodeSpec agent, String name, boolean readsOnly, Consistency... modes) {
        Map<String, Consistency> keys = new HashMap<>();
        for (Consistency mode : modes) {
            for (int key = 0; key < KEYS; key++) {
                keys.put(prefix(context.prefix(), mode) + key, mode);
            }
        }
        Registers registers = context.registers(agent);
        return new RegisterClient(context.recorder(name, agent), registers, keys, context.newRandom(), readsOnly);
    }

    /** Clients of Nomad's variables, one on each Nomad server and client. */
    static WorkloadClients ofNomad(WorkloadContext context) {
        Map<String, Consistency> keys =
                Map.of(context.prefix() + "0", Consistency.DEFAULT, context.prefix() + "1", Consistency.DEFAULT);
        return WorkloadClients.start(context.cluster().topology().nomadNodes().stream()
                .<Runnable>map(agent -> new RegisterClient(
                        context.recorder("variable", agent),
                        new VariableRegisters(context.nomad(agent)),
                        keys,
                        context.newRandom(),
                        false))
                .toList());
    }

    /** The prefix of the keys that are read in this mode. */
    static String prefix(String prefix, Consistency mode) {
        return prefix + mode.name().toLowerCase(Locale.ROOT) + "-";
    }

    /** Makes one call. On average, 6 of 10 are reads, 3 are writes, and 1 is a compare-and-set, unless it only reads. */
    @Override
    public void run() {
        String key = names.get(random.nextInt(names.size()));
        int kind = random.nextInt(10);
        if (readsOnly || kind < 6) {
            read(key);
            return;
        }
        String value = "\"" + recorder.agent() + "-" + ++written + "\"";
        Entry before = seen.get(key);
        if (kind < 9 || before == null) {
            recorder.write("write", key, value, () -> registers.write(key, value));
        } else {
            String pair = "[" + before.value() + "," + value + "]";
            recorder.writeIf("cas", key, pair, () -> registers.compareAndSet(key, value, before.index()));
        }
    }

    private void read(String key) {
        Consistency mode = keys.getOrDefault(key, Consistency.DEFAULT);
        recorder.read("read", key, "null", Optional.of(Registers.ofMode(mode)), () -> {
            Entry entry = registers.read(key, mode);
            seen.put(key, entry);
            return CallResult.read(entry.value(), entry.freshness());
        });
    }
}

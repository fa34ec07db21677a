package io.nonet.histories.internal.workload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.nonet.client.ClientException;
import io.nonet.client.consul.Consistency;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.histories.internal.workload.Recorder.CallResult;
import io.nonet.histories.internal.workload.Registers.Entry;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/**
 * Adds elements to sets through one agent, and sometimes reads a set. Every call is recorded. For one thread.
 *
 * <p>A set is a single key with all its elements, and adding one is a compare-and-set of the whole. So an element is lost if the
 * write that added it is lost, but also if a later write was accepted that was based on an older value. One key for each element
 * would only show the first kind of loss.
 */
record SetClient(Recorder recorder, Registers registers, SetKeys keys, Random random) implements Runnable {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final Duration LIMIT = Duration.ofSeconds(40);
    /** One in this number of calls is a read. */
    private static final int CALLS_PER_READ = 8;

    /** One client on each of several agents. At the end each set is read once more. */
    static WorkloadClients all(WorkloadContext context) {
        SetKeys keys = new SetKeys(context.prefix());
        List<Runnable> clients = context.consulAgents().stream()
                .<Runnable>map(agent -> of(context, agent, "adder", keys))
                .toList();
        SetClient last =
                of(context, context.cluster().topology().consulServers().get(0), "last reader", keys);
        return new WorkloadClients(RepeatedWork.start(WorkloadClients.PAUSE, clients), last::readAll, () -> {});
    }

    private static SetClient of(WorkloadContext context, NodeSpec agent, String name, SetKeys keys) {
        return new SetClient(context.recorder(name, agent), context.registers(agent), keys, context.newRandom());
    }

    @Override
    public void run() {
        String key = keys.key(keys.current.get());
        if (random.nextInt(CALLS_PER_READ) == 0) {
            read(key);
        } else {
            long element = keys.element.incrementAndGet();
            recorder.record("add", key, () -> add(key, element));
        }
    }

    private Optional<String> readAll() {
        AtomicReference<String> current = new AtomicReference<>("");
        boolean all = WorkloadContext.await(
                LIMIT,
                () -> keys.all().stream()
                        // After a failure all are read again, which does no harm.
                        .peek(current::set)
                        .allMatch(this::read));
        return all ? Optional.empty() : Optional.of("the last read of " + current.get() + " was not answered");
    }

    /** Reads a set in the mode {@code consistent}; returns whether there was an answer. */
    boolean read(String key) {
        return recorder.read("read", key, "null", Optional.empty(), () -> {
            Entry found = registers.read(key, Consistency.CONSISTENT);
            return CallResult.read(elements(found).toString(), found.freshness());
        });
    }

    private CallResult add(String key, long element) {
        String value = Long.toString(element);
        Entry before;
        try {
            before = registers.read(key, Consistency.DEFAULT);
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return CallResult.refused(value, e.inOneWord());
        }
        ArrayNode elements = elements(before);
        if (elements.size() >= SetKeys.MAX_ELEMENTS) {
            // Moves on to the next set, unless another client did so.
            keys.current.updateAndGet(number -> keys.key(number).equals(key) ? number + 1 : number);
        }
        String after = elements.add(element).toString();
        return CallResult.ofWrite(value, () -> registers.compareAndSet(key, after, before.index()));
    }

    private static ArrayNode elements(Entry found) {
        try {
            JsonNode json = MAPPER.readTree(found.value());
            return json instanceof ArrayNode array ? array : JsonNodeFactory.instance.arrayNode();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Expected the elements of a set, found " + found.value(), e);
        }
    }

    /** Chooses the set that all clients add to, and unique elements. Thread-safe. */
    static final class SetKeys {
        /** Large enough that a long run has few sets, and small enough that each recorded read takes only some kilobytes. */
        private static final int MAX_ELEMENTS = 250;

        private final String prefix;
        /** The number of the set that is being filled. */
        private final AtomicInteger current = new AtomicInteger();
        /** The last element that was added. */
        private final AtomicLong element = new AtomicLong();

        SetKeys(String prefix) {
            this.prefix = prefix;
        }

        /** The keys of all sets so far. */
        List<String> all() {
            return IntStream.rangeClosed(0, current.get()).mapToObj(this::key).toList();
        }

        private String key(int number) {
            return prefix + "set-" + number;
        }
    }
}

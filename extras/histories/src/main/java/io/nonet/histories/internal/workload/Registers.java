package io.nonet.histories.internal.workload;

import io.nonet.client.consul.Answer;
import io.nonet.client.consul.BlockingQuery;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.Variable;
import io.nonet.observe.Freshness;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads and writes values by key through one agent. Calls without an answer throw a {@link io.nonet.client.ClientException}. */
interface Registers {
    Entry read(String key, Consistency mode);

    void write(String key, String value);

    /** Writes the value if the current one still has this index; returns whether it did. */
    boolean compareAndSet(String key, String value, long index);

    /** The freshness of a read if the agent does not report it: only the mode is known. */
    static Freshness ofMode(Consistency mode) {
        return new Freshness(
                mode.name().toLowerCase(Locale.ROOT), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * The result of a read.
     *
     * @param value JSON text; {@code null} if the key does not exist
     * @param index the index for compare-and-set; 0 if the key does not exist
     */
    record Entry(String value, long index, Freshness freshness) {}

    /** Consul's key/value store through one agent. */
    record ConsulRegisters(ConsulClient consul) implements Registers {
        @Override
        public Entry read(String key, Consistency mode) {
            Answer<Optional<KeyValue>> answer = consul.kv().getWithMetadata(key, mode);
            return entry(answer, answer.value().map(KeyValue::modifyIndex).orElse(0L), mode);
        }

        @Override
        public void write(String key, String value) {
            consul.kv().put(key, value);
        }

        @Override
        public boolean compareAndSet(String key, String value, long index) {
            return consul.kv().compareAndSet(key, value, index);
        }

        /** Waits until the value changes or the time is up, and returns it, with the index for the next query. */
        Entry await(String key, BlockingQuery query) {
            Answer<Optional<KeyValue>> answer =
                    consul.with(Consistency.CONSISTENT).kv().get(key, query);
            return entry(answer, answer.metadata().index(), Consistency.CONSISTENT);
        }

        private static Entry entry(Answer<Optional<KeyValue>> answer, long index, Consistency mode) {
            Freshness freshness = new Freshness(
                    mode.name().toLowerCase(Locale.ROOT),
                    Optional.of(answer.metadata().index()),
                    Optional.of(Duration.ofMillis(answer.metadata().lastContactMillis())),
                    Optional.of(answer.metadata().knownLeader()));
            return new Entry(answer.value().map(KeyValue::text).orElse("null"), index, freshness);
        }
    }

    /** Nomad's variables through one agent: each key is a variable with one item. */
    record VariableRegisters(NomadClient nomad) implements Registers {
        private static final String ITEM = "value";

        /** Always reads in the default mode: clients ask for no other, and Nomad has no mode {@link Consistency#CONSISTENT}. */
        @Override
        public Entry read(String key, Consistency mode) {
            Optional<Variable> found = nomad.variables().read(key);
            return new Entry(
                    found.map(variable -> variable.items().getOrDefault(ITEM, "null"))
                            .orElse("null"),
                    found.map(Variable::modifyIndex).orElse(0L),
                    ofMode(Consistency.DEFAULT));
        }

        @Override
        public void write(String key, String value) {
            nomad.variables().put(key, Map.of(ITEM, value));
        }

        @Override
        public boolean compareAndSet(String key, String value, long index) {
            return nomad.variables().compareAndSet(key, Map.of(ITEM, value), index);
        }
    }
}

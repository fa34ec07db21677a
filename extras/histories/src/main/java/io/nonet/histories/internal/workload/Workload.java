package io.nonet.histories.internal.workload;

import io.nonet.client.consul.Consistency;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Model;
import io.nonet.histories.internal.judge.Budget;
import io.nonet.histories.internal.judge.Judge;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.histories.internal.judge.Judges;
import io.nonet.histories.internal.workload.LockClient.ConsulLocks;
import java.util.Locale;
import java.util.function.Function;

/** The kinds of client workloads that can run during faults. */
public enum Workload {
    /** Reads (in all consistency modes), writes and compare-and-set on keys of Consul's key/value store. */
    REGISTER(Model.REGISTER, 20, RegisterClient::ofConsul),
    /** Sessions acquire locks in Consul's key/value store, hold them for a while, and release them. */
    LOCK(Model.LOCK, 20, LockClient::all),
    /** Adds elements to sets, each of which is a key of Consul's key/value store. */
    SET(Model.SET, 20, SetClient::all),
    /** Dispatches units of work to Nomad, which leave marks in Consul. */
    QUEUE(Model.QUEUE, 5, QueueWorkload::of),
    /** Writes a key of Consul's key/value store, and watches it with blocking queries. */
    WATCH(Model.WATCH, 20, WatchClient::all),
    /** Reads, writes and compare-and-set on Nomad's variables. */
    VARIABLES(Model.REGISTER, 20, RegisterClient::ofNomad);

    private final Model model;
    private final long floor;
    /** Starts the clients. Immutable, because it only calls a static method. */
    @SuppressWarnings("ImmutableEnumChecker")
    final Function<WorkloadContext, WorkloadClients> clients;

    Workload(Model model, long floor, Function<WorkloadContext, WorkloadClients> clients) {
        this.model = model;
        this.floor = floor;
        this.clients = clients;
    }

    /** The kind of object that its operations work on. */
    public Model model() {
        return model;
    }

    /**
     * The minimum number of acknowledged calls before and during the faults, for the result to prove anything; see {@link
     * Load#below}.
     */
    public long floor() {
        return floor;
    }

    /** Returns its name in lower case. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Judges a history of this workload by the guarantees of Consul and Nomad; {@code docs/consistency.md} lists their sources.
     *
     * @param history of one run of this workload only
     * @param prefix the prefix of its keys
     */
    public Judgement judge(History history, String prefix, Budget budget) {
        Judge judge = Judges.of(model, ConsulLocks.LOCK_DELAY);
        return switch (this) {
            case REGISTER ->
                judge.judge(history.only(RegisterClient.prefix(prefix, Consistency.CONSISTENT)), budget)
                        .about("consistent")
                        .and(judge.judge(relaxed(history, prefix, Consistency.DEFAULT), budget)
                                .about("default"))
                        .and(judge.judge(relaxed(history, prefix, Consistency.STALE), budget)
                                .about("stale"));
            case VARIABLES -> judge.judge(history.relaxed(), budget);
            case QUEUE -> Judges.ofQueueAtLeastOnce().judge(history, budget);
            case LOCK, SET, WATCH -> judge.judge(history, budget);
        };
    }

    private static History relaxed(History history, String prefix, Consistency mode) {
        return history.only(RegisterClient.prefix(prefix, mode)).relaxed();
    }
}

package io.nonet.cli.internal.selftest;

import static java.util.Objects.requireNonNull;

import io.nonet.client.consul.Answer;
import io.nonet.client.consul.BlockingQuery;
import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.ServiceCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.consul.ServiceRegistration;
import io.nonet.client.consul.SessionSpec;
import io.nonet.scenarios.workload.Polling;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

/** The part of {@code nonet selftest} that checks the behaviour of Consul on which Nonet's workloads and its service discovery rely. */
record ConsulChecks(Checks checks, ConsulClient consul) {
    private static final String NAME = "selftest-behaviour";
    private static final Duration WAIT = Duration.ofSeconds(1);

    void run() {
        checks.attempt("consul/compare-and-set", this::compareAndSet);
        checks.attempt("consul/lock", this::lock);
        checks.attempt("consul/health", this::health);
    }

    private String compareAndSet() {
        Checks.require(consul.kv().compareAndSet(NAME, "first", 0), "A new key cannot be written with the index 0.");
        Checks.require(!consul.kv().compareAndSet(NAME, "second", 0), "A write with an outdated index succeeds.");
        String value =
                consul.kv().get(NAME, Consistency.CONSISTENT).orElseThrow().text();
        Checks.require(value.equals("first"), "A key has the value " + value + " instead of the one that was written.");
        return "a write with an outdated index is refused";
    }

    private String lock() {
        String key = NAME + "/lock";
        String holder = consul.sessions().create(SessionSpec.named(NAME).deletingKeys());
        String other = consul.sessions().create(SessionSpec.named(NAME));
        Checks.require(consul.kv().acquire(key, "", holder), "A free lock cannot be taken.");
        Checks.require(!consul.kv().acquire(key, "", other), "Two sessions get the same lock.");
        consul.sessions().destroy(holder);
        Checks.require(consul.kv().get(key, Consistency.CONSISTENT).isEmpty(), "A lock outlives its session.");
        return "one session at a time holds a lock, until it ends";
    }

    private String health() {
        consul.services()
                .register(ServiceRegistration.of(NAME, 1)
                        .withCheck(ServiceCheck.ttl(NAME, Duration.ofHours(1)).initially(CheckStatus.PASSING)));
        AtomicReference<BlockingQuery> query = new AtomicReference<>(BlockingQuery.starting(WAIT));
        Callable<Integer> passing = () -> {
            Answer<List<ServiceInstance>> answer = consul.health().passing(NAME, requireNonNull(query.get()));
            query.updateAndGet(last -> last.after(answer.metadata()));
            return answer.value().size();
        };
        Checks.await("a blocking query lists a passing instance", Polling.SOON, passing, count -> count == 1);
        consul.services().report(NAME, CheckStatus.CRITICAL, "");
        Checks.await("a blocking query leaves out a critical instance", Polling.SOON, passing, count -> count == 0);
        return "a blocking query follows an instance's check";
    }
}

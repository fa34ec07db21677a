package io.nonet.scenarios.witness;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static io.nonet.scenarios.workload.Polling.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.chaos.ProcessFault;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.scenarios.witness.Call.Claim;
import io.nonet.scenarios.witness.Call.Situation;
import io.nonet.scenarios.witness.Case.Step;
import io.nonet.scenarios.witness.Case.Type;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.support.internal.Resources;
import io.nonet.topology.Agent;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;

/** Plays one case on a cluster, and calls each assertion that suits the job after each step. */
final class Play {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final RunningCluster cluster;
    private final Case played;
    private final String name = "w" + UUID.randomUUID().toString().substring(0, 8);
    private final String folder = HostVolume.SHARED + "/" + name;
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final Set<String> touched = new HashSet<>();
    private final Set<String> leaders = ConcurrentHashMap.newKeySet();
    private final RunningJob job;
    private Optional<Injection> fault = Optional.empty();
    private Optional<NodeSpec> victim = Optional.empty();
    private Optional<NodeSpec> killedLeader = Optional.empty();
    private Optional<String> isolated = Optional.empty();
    private Optional<ServiceTraffic> traffic = Optional.empty();
    private Optional<JsonNode> rolledBackTo = Optional.empty();
    private String release = "0";
    private int releases;
    private int count;
    private long calmSince;
    private long faultSince;
    private long trafficSince;
    private boolean isSpoiled;

    /** An agent that is down or frozen stamps the end of a task with the time at which it learns of it. */
    private boolean hadBlindAgent;

    private Play(RunningCluster cluster, Case played) {
        this.cluster = cluster;
        this.played = played;
        this.count = played.count();
        client().write(List.of(
                new MachineFile(folder + "/witness.pl", Resources.text(Play.class, "witness.pl"), 0644)));
        RunningJob submitted = RunningJob.run(cluster, file());
        this.job = played.type() == Type.DISPATCHED ? submitted.dispatch() : submitted;
        this.calmSince = now();
    }

    /** Leaves the cluster ready for the next case. */
    static Witness of(RunningCluster cluster, Case played) {
        Optional<LateChecks> checks =
                played.isWatched() ? Optional.of(LateChecks.open(cluster.name())) : Optional.empty();
        Play play = new Play(cluster, played);
        try {
            played.steps().forEach(play::take);
            checks.ifPresent(late -> play.call(Claim.NO_EARLY_END, 0, late::run));
        } finally {
            checks.ifPresent(LateChecks::close);
            play.traffic.ifPresent(ServiceTraffic::close);
            play.heal();
            play.cleanUp();
        }
        return new Witness(played.type(), Life.read(play.onClient("cat log; rm -r \"$PWD\"")), play.calls);
    }

    private void cleanUp() {
        await("the job's removal", Polling.READY_AGAIN).untilAsserted(() -> {
            cluster.nomad().jobs().remove(job.id());
            cluster.nomad().jobs().remove(name);
            cluster.endDrains();
        });
        cluster.readiness().check().recover(Polling.READY_AGAIN);
        await("the end of its processes", Polling.READY_AGAIN)
                .until(
                        () -> onClient("touch log; tail -n 1 log | cut -d ' ' -f 1")
                                .strip(),
                        last -> last.isEmpty() || Long.parseLong(last) < now() - 1000);
    }

    private JobFile file() {
        Type type = played.type();
        String inJob = switch (type) {
            case SERVICE, DISCONNECTING -> "update { min_healthy_time = \"1s\" }";
            case WITH_CANARY -> """
                    update {
                      min_healthy_time  = "1s"
                      healthy_deadline  = "8s"
                      progress_deadline = "9s"
                      canary            = 1
                      auto_revert       = true
                    }""";
            case SYSTEM -> "type = \"system\"\nupdate {\n min_healthy_time = \"1s\"\n max_parallel = 3\n }";
            case BATCH, STUBBORN_BATCH -> "type = \"batch\"";
            case DISPATCHED -> "type = \"batch\"\nparameterized {}";
            case SYSBATCH -> "type = \"sysbatch\"";
        };
        String service = """
                shutdown_delay = "1s"
                network {
                  port "http" {}
                }
                service {
                  name = "%s"
                  port = "http"
                  check {
                    type     = "http"
                    path     = "/"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                """.formatted(name);
        String inGroup =
                (type.isEverywhere() ? "" : "count = " + count + "\nspread { attribute = \"${node.unique.name}\" }\n")
                        + (type.serves() ? service : "")
                        + (type.serves() && !type.isEverywhere() ? "migrate { min_healthy_time = \"1s\" }\n" : "")
                        + (type == Type.DISCONNECTING ? "max_client_disconnect = \"1h\"" : "");
        String habit = release.startsWith("bad") ? "broken" : type == Type.STUBBORN_BATCH ? "stubborn" : "sound";
        return new JobFile(name + ".nomad.hcl", """
                job "%s" {
                  %s
                  group "g" {
                    %s
                    restart {
                      attempts = 2
                      delay    = "1s"
                    }
                    task "t" {
                      driver = "raw_exec"
                      env { NODE = "${node.unique.name}" }
                      config {
                        command = "perl"
                        args    = ["%s/witness.pl", "%<s", "%s", "%d", "%s"]
                      }
                      resources {
                        cpu    = 10
                        memory = 32
                      }
                    }
                  }
                }
                """.formatted(
                        name, inJob, inGroup, folder, release, type.serves() ? 0 : 4, habit));
    }

    private void take(Step step) {
        try {
            act(step);
        } catch (ClientException e) {
            // Nomad has refused a change, or has no leader. Nobody knows then what the job should be.
            isSpoiled = true;
        }
        int asked = Math.max(0, count - (step.number() % 3 == 1 ? 1 : 0));
        List<Runnable> assertions = new ArrayList<>();
        assertions.add(
                () -> call(Claim.WITHOUT_OVERLAP, 0, () -> assertThat(job).withoutOverlap()));
        assertions.add(() -> ask(Claim.RUNNING_IDS, 0, Set.of(), job::runningIds));
        assertions.add(
                played.type().serves()
                        ? () -> call(
                                Claim.HEALTHY_ALLOCATIONS,
                                asked,
                                () -> assertThat(job).hasHealthyAllocations(asked))
                        : () -> call(
                                Claim.COMPLETED_ALLOCATIONS,
                                asked,
                                () -> assertThat(job).hasCompletedAllocations(asked)));
        traffic.ifPresent(clients -> {
            int good = 1 + 5 * step.number();
            assertions.add(
                    () -> call(Claim.NO_FAILURES, 0, () -> assertThat(clients).hasNoFailures()));
            assertions.add(() ->
                    call(Claim.GOOD_ANSWERS, good, () -> assertThat(clients).hasGoodAnswers(good)));
        });
        if (step.number() % 2 == 0) {
            int mayNotKnow = hadBlindAgent || fault.isPresent() ? 1 : 0;
            assertions.add(() -> call(
                    Claim.NEVER_OVERLAPPED, mayNotKnow, () -> assertThat(job).neverOverlapped()));
        }
        Parallel.run(assertions);
    }

    private void act(Step step) {
        hadBlindAgent |= step.deed() == Case.Deed.KILL_AGENT || step.deed() == Case.Deed.PAUSE_AGENT;
        Chaos chaos = Chaos.on(cluster);
        switch (step.deed()) {
            case ISOLATE -> {
                hit(step, chaos::isolate);
                isolated = victim.map(NodeSpec::name);
            }
            case POWER_OFF -> hit(step, chaos::powerOff);
            case KILL_AGENT -> hit(step, client -> chaos.kill(client, Agent.NOMAD));
            case PAUSE_AGENT ->
                hit(step, client -> chaos.inject(new ProcessFault(client, Service.NOMAD, ProcessFault.Action.PAUSE)));
            case KILL_LEADER -> {
                heal();
                NodeSpec leader = leader();
                fault = Optional.of(chaos.kill(leader, Agent.NOMAD));
                killedLeader = Optional.of(leader);
                await("a leader", Polling.READY_AGAIN).until(this::leader, next -> !next.equals(leader));
            }
            case HEAL -> heal();
            case DRAIN -> {
                cluster.endDrains();
                cluster.beginDrain(touch(step), DrainSpec.within(Duration.ofSeconds(2)));
                changed(false);
            }
            case STOP_ALLOCATION ->
                allocation(step).ifPresent(one -> {
                    touch(step);
                    job.nomad().allocations().stop(one.id());
                    changed(played.type().isEverywhere());
                });
            case CRASH, HANG, FAIL -> allocation(step).ifPresent(one -> order(one, step));
            case UPDATE, BAD_UPDATE -> {
                release = (step.deed() == Case.Deed.UPDATE ? "" : "bad") + ++releases;
                job.update(file());
                changed(played.type() == Type.WITH_CANARY);
            }
            case SCALE -> {
                job.scale(count % 3 + 1);
                count = count % 3 + 1;
                changed(false);
            }
            case PAUSE -> {
                long end = now() + (long) step.number() * step.number();
                await("the end of a pause", LIMIT).until(() -> now() >= end);
            }
            default -> waitFor(step);
        }
    }

    private void waitFor(Step step) {
        switch (step.deed()) {
            case AWAIT_HEALTHY -> {
                if (call(Claim.AWAIT_HEALTHY, 0, () -> job.awaitHealthy(LIMIT)) && traffic.isEmpty()) {
                    trafficSince = now();
                    traffic = Optional.of(job.traffic("/traffic"));
                }
            }
            case AWAIT_HEALTHY_WITHOUT -> {
                NodeSpec client =
                        victim.orElse(cluster.topology().nomadClients().get(step.number() % 3));
                ask(Claim.AWAIT_HEALTHY, 0, Set.of(client.name()), () -> {
                    job.awaitHealthyWithout(client, LIMIT);
                    return Set.of(client.name());
                });
            }
            case AWAIT_COMPLETION -> call(Claim.AWAIT_COMPLETION, 0, () -> job.awaitCompletion(LIMIT));
            case PROMOTE -> call(Claim.PROMOTE, 0, () -> job.promote(LIMIT));
            case AWAIT_ROLLBACK ->
                call(Claim.AWAIT_ROLLBACK, 0, () -> {
                    var restored = job.awaitRollback(LIMIT).spec().json().at("/TaskGroups/0");
                    rolledBackTo = Optional.of(restored);
                });
            case ANY_CLIENT ->
                ask(
                        Claim.ANY_CLIENT,
                        0,
                        Set.of(),
                        () -> Set.of(job.anyClient(LIMIT).name()));
            default -> {
                leader();
                NodeSpec old =
                        killedLeader.orElse(cluster.systems().nomad().servers().get(step.number() % 3));
                ask(
                        Claim.AWAIT_LEADER,
                        0,
                        Set.of(old.name()),
                        () -> new HashSet<>(List.of(
                                old.name(),
                                cluster.leaders()
                                        .awaitNomadOtherThan(old, Duration.ofSeconds(2))
                                        .name())));
            }
        }
        rolledBackTo.ifPresent(group -> {
            release = group.at("/Tasks/0/Config/args/2").asText();
            count = group.path("Count").asInt();
        });
        rolledBackTo = Optional.empty();
    }

    /** By the word of the servers themselves, whom it asks past the code under test. */
    private NodeSpec leader() {
        String address = await("a leader", Polling.READY_AGAIN)
                .until(
                        () -> cluster.nomad()
                                .api()
                                .get("/v1/status/leader")
                                .send()
                                .json()
                                .asText(),
                        found -> !found.isEmpty());
        NodeSpec leader = cluster.machines().all().stream()
                .filter(machine -> address.startsWith(machine.address() + ":"))
                .findFirst()
                .orElseThrow()
                .node();
        leaders.add(leader.name());
        return leader;
    }

    private void order(Allocation allocation, Step step) {
        String order = step.deed().name().toLowerCase(Locale.ROOT);
        onClient("echo %s >order && mv order %s && for look in $(seq 100); do [ -e %<s ] || break; sleep 0.01; done"
                .formatted(order, allocation.id()));
        changed(true);
    }

    private void changed(boolean spoils) {
        calmSince = Math.max(calmSince, now());
        isSpoiled |= spoils;
    }

    private Optional<Allocation> allocation(Step step) {
        List<Allocation> running = job.running().stream()
                .sorted(Comparator.comparing(Allocation::nodeName))
                .toList();
        return running.isEmpty() ? Optional.empty() : Optional.of(running.get(step.number() % running.size()));
    }

    private NodeSpec touch(Step step) {
        NodeSpec client = allocation(step)
                .map(one -> cluster.node(one.nodeName()))
                .orElse(cluster.topology().nomadClients().get(step.number() % 3));
        touched.add(client.name());
        victim = Optional.of(client);
        return client;
    }

    private void hit(Step step, Function<NodeSpec, Injection> inject) {
        heal();
        faultSince = now();
        fault = Optional.of(inject.apply(touch(step)));
        // A deployment may run out of time meanwhile.
        isSpoiled |= played.type() == Type.WITH_CANARY;
    }

    private void heal() {
        if (fault.isPresent()) {
            fault.get().close();
            fault = Optional.empty();
            // TCP waits up to as long again before it retries. Until then Nomad's client does not know that its
            // instance is lost.
            calmSince = now() + (isolated.isPresent() && played.type().isEverywhere() ? now() - faultSince : 0);
            isolated = Optional.empty();
        }
    }

    private boolean call(Claim claim, int number, Runnable call) {
        return ask(claim, number, Set.of(), () -> {
            call.run();
            return Set.of();
        });
    }

    /** Returns whether it was green. A call that Nomad has not answered has claimed nothing. */
    private boolean ask(Claim claim, int number, Set<String> argument, Supplier<Set<String>> call) {
        long from = now();
        Set<String> words = argument;
        Optional<Throwable> failure = Optional.empty();
        try {
            words = call.get();
        } catch (ClientException e) {
            return false;
        } catch (RuntimeException | AssertionError e) {
            failure = Optional.of(e);
        }
        long calm = fault.isPresent() ? Long.MAX_VALUE : calmSince;
        calls.add(new Call(
                claim,
                number,
                words,
                from,
                now(),
                failure,
                new Situation(
                        release,
                        count,
                        isolated,
                        Set.copyOf(touched),
                        calm,
                        isSpoiled,
                        trafficSince,
                        List.copyOf(leaders))));
        return failure.isEmpty();
    }

    private long now() {
        return cluster.timeline().instant().toEpochMilli();
    }

    private Machine client() {
        return cluster.topology().nomadClients().stream()
                .filter(client -> !victim.equals(Optional.of(client)))
                .map(node -> cluster.machines().of(node))
                .findFirst()
                .orElseThrow();
    }

    private String onClient(String script) {
        return client().run(LIMIT, "cannot reach the witness", List.of("sh", "-c", "cd " + folder + " && " + script));
    }
}

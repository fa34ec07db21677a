package io.nonet.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.Nulls;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Something that was observed during a run, such as a step, a fault or a new leader. {@link Timeline#record} adds the time.
 *
 * <p>The run file contains the type name of each record (kebab-case) and its component names, so they are stable; see
 * {@code docs/internals/run-file.md}. A new type or a new optional component keeps the schema version. Removing or renaming one, a new required
 * component and a new enum constant change it. All are immutable values.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
public sealed interface Observation {

    /**
     * {@code run-started}: what runs, on which cluster, and how to repeat it; always the first observation.
     *
     * @param runId the unique id of the run, which is also its folder's name
     * @param name such as the scenario's name
     * @param seed the seed for everything random in the run; empty if nothing is
     * @param nodes the nodes, in the order of the topology
     * @param versions version by software, such as {@code consul} to {@code 1.14.3}
     * @param images digest by image name
     * @param command the command line that repeats the run
     * @param displayName the test's name in words; empty if it has none
     */
    @JsonTypeName("run-started")
    record RunStarted(
            String runId,
            String name,
            Instant startedAt,
            Optional<Long> seed,
            List<Node> nodes,
            Map<String, String> versions,
            Map<String, String> images,
            String command,
            Optional<String> displayName)
            implements Observation {
        public RunStarted {
            requireNonNull(runId, "runId");
            requireNonNull(name, "name");
            requireNonNull(startedAt, "startedAt");
            requireNonNull(seed, "seed");
            nodes = List.copyOf(nodes);
            versions = sorted(versions);
            images = sorted(images);
            requireNonNull(command, "command");
            requireNonNull(displayName, "displayName");
        }

        /**
         * A node of the topology.
         *
         * @param role its role or roles, such as {@code consul-server} or {@code servers+client}
         */
        public record Node(String name, String role) {
            public Node {
                requireNonNull(name, "name");
                requireNonNull(role, "role");
            }
        }
    }

    /**
     * {@code placed}: the run has got its cluster.
     *
     * @param where the provider of the cluster, such as {@code docker}
     * @param lacks the features that the provider does not support, as text
     * @param region the provider's; empty on Docker, and in runs of earlier releases
     * @param like the folder with the agents' files that the cluster follows; empty if it has Nonet's settings
     * @param differences all that the cluster has; none in runs of earlier releases
     */
    @JsonTypeName("placed")
    record Placed(
            String where,
            List<String> lacks,
            Optional<String> region,
            Optional<String> like,

            @JsonSetter(nulls = Nulls.AS_EMPTY) List<StockDifference> differences)
            implements Observation {
        public Placed {
            requireNonNull(where, "where");
            lacks = List.copyOf(lacks);
            requireNonNull(region, "region");
            requireNonNull(like, "like");
            differences = List.copyOf(differences);
        }
    }

    /**
     * {@code stock-difference}: a way in which the cluster differs from a stock install. It is recorded by itself if it bears on the verdict.
     *
     * @param id stable, such as {@code image-pull}; {@code docs/generated/differences.md} lists them
     */
    @JsonTypeName("stock-difference")
    record StockDifference(String id, String text) implements Observation {
        public StockDifference {
            requireNonNull(id, "id");
            requireNonNull(text, "text");
        }
    }

    /**
     * {@code test-ended}: a JUnit test has ended with an exception.
     *
     * @param aborted whether JUnit counts it as skipped, as after an assumption that does not hold
     * @param location the test's line, such as {@code ShopTest.java:18}; empty if the stack trace has none
     */
    @JsonTypeName("test-ended")
    record TestEnded(String test, boolean aborted, Optional<String> location, String stackTrace)
            implements Observation {
        public TestEnded {
            requireNonNull(test, "test");
            requireNonNull(location, "location");
            requireNonNull(stackTrace, "stackTrace");
        }
    }

    /**
     * {@code run-finished}: the verdict, with its reason in one sentence; missing if the harness was killed.
     *
     * @param statesVerdict whether the reason says what the verdict means, so that a report need not say both; empty in runs of earlier
     *     releases
     */
    @JsonTypeName("run-finished")
    record RunFinished(Verdict verdict, String reason, Optional<Boolean> statesVerdict) implements Observation {
        /** The reason of a run that passed, if there is no more to say. */
        public static final String EVERY_CHECK_HELD = "every check held";
        /** The words with which a reason states {@link Verdict#VACUOUS}. */
        public static final String PROVES_NOTHING = "proves nothing";

        public RunFinished {
            requireNonNull(verdict, "verdict");
            requireNonNull(reason, "reason");
            requireNonNull(statesVerdict, "statesVerdict");
        }

        /** The reason states the verdict if it is {@link #EVERY_CHECK_HELD}, or contains {@link #PROVES_NOTHING}. */
        public RunFinished(Verdict verdict, String reason) {
            this(
                    verdict,
                    reason,
                    Optional.of(
                            verdict == Verdict.PASSED
                                    ? EVERY_CHECK_HELD.equals(reason)
                                    : verdict == Verdict.VACUOUS && reason.contains(PROVES_NOTHING)));
        }
    }

    /**
     * {@code step}: a step of the scenario has begun or ended.
     *
     * @param duration from start to end; empty for {@link StepStage#STARTED}
     * @param error why it failed; empty unless {@link StepStage#FAILED}
     * @param kind empty in runs of earlier releases
     * @param id names the step across runs, even if its description is reworded; empty if it has none
     * @param limit how long a wait may take; empty if that is not known
     */
    @JsonTypeName("step")
    record Step(
            String description,
            StepStage stage,
            @JsonProperty("durationNanos") Optional<Duration> duration,
            Optional<String> error,
            Optional<StepKind> kind,
            Optional<String> id,
            @JsonProperty("limitNanos") Optional<Duration> limit)
            implements Observation {
        public Step {
            requireNonNull(description, "description");
            requireNonNull(stage, "stage");
            requireNonNull(duration, "duration");
            requireNonNull(error, "error");
            requireNonNull(kind, "kind");
            requireNonNull(id, "id");
            requireNonNull(limit, "limit");
        }

        /** The start of a step. It is a wait if its description begins with the word {@code wait}, else an action. */
        public static Step started(String description) {
            return started(
                    description, description.startsWith("wait ") ? StepKind.WAIT : StepKind.ACTION, Optional.empty());
        }

        /** The start of a wait that may take as long as {@code limit}. */
        public static Step waiting(String description, Duration limit) {
            return started(description, StepKind.WAIT, Optional.of(limit));
        }

        private static Step started(String description, StepKind kind, Optional<Duration> limit) {
            return new Step(
                    description,
                    StepStage.STARTED,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(kind),
                    Optional.empty(),
                    limit);
        }

        /** The end of a step that began with {@link #started}; a {@link #warning} if the duration is zero. */
        public static Step finished(String description, Duration duration) {
            return duration.isZero()
                    ? warning(description)
                    : started(description).finishedAfter(duration);
        }

        /** A warning: a finished step that took no time. */
        public static Step warning(String text) {
            return started(text, StepKind.WARNING, Optional.empty()).finishedAfter(Duration.ZERO);
        }

        public static Step failed(String description, Duration duration, String error) {
            return started(description).failedAfter(duration, error);
        }

        /** Returns a copy of this step with this id. */
        public Step withId(String stableId) {
            return new Step(description, stage, duration, error, kind, Optional.of(stableId), limit);
        }

        /** The end of this step, with its kind, id and limit. */
        public Step finishedAfter(Duration took) {
            return new Step(description, StepStage.FINISHED, Optional.of(took), Optional.empty(), kind, id, limit);
        }

        /** The failure of this step, with its kind, id and limit. */
        public Step failedAfter(Duration took, String why) {
            return new Step(description, StepStage.FAILED, Optional.of(took), Optional.of(why), kind, id, limit);
        }

        /** Whether it is a warning. A step without a kind is one if it finished in no time. */
        @JsonIgnore
        public boolean isWarning() {
            return kind.map(StepKind.WARNING::equals)
                    .orElseGet(() -> stage == StepStage.FINISHED
                            && error.isEmpty()
                            && duration.equals(Optional.of(Duration.ZERO)));
        }
    }

    enum StepKind {
        /** Does something. */
        ACTION,
        /** The step only waits for something. */
        WAIT,
        /** Tells the reader something, and takes no time. */
        WARNING
    }

    enum StepStage {
        STARTED,
        FINISHED,
        FAILED
    }

    /** {@code phase}: a phase of a launch, reset or removal has ended after {@code duration}. */
    @JsonTypeName("phase")
    record Phase(String name, @JsonProperty("durationNanos") Duration duration) implements Observation {
        public Phase {
            requireNonNull(name, "name");
            requireNonNull(duration, "duration");
        }
    }

    /**
     * {@code node-state}: a machine or one of its services has changed its state.
     *
     * @param service such as {@code consul}; empty for the machine itself
     */
    @JsonTypeName("node-state")
    record NodeState(String node, Optional<String> service, State state) implements Observation {
        public NodeState {
            requireNonNull(node, "node");
            requireNonNull(service, "service");
            requireNonNull(state, "state");
        }
    }

    enum State {
        STARTING,
        UP,
        DOWN,
        /** Frozen, as by SIGSTOP. */
        FROZEN,
        /** Up, but drained: it gets no new work. */
        DRAINED
    }

    /**
     * {@code leader-changed}: there is a new leader, or none.
     *
     * @param leader the leader's node; empty if there is none
     * @param term the Raft term, if known
     * @param seenBy the node that reports it; empty if all servers agree
     */
    @JsonTypeName("leader-changed")
    record LeaderChanged(ClusterSystem system, Optional<String> leader, Optional<Long> term, Optional<String> seenBy)
            implements Observation {
        public LeaderChanged {
            requireNonNull(system, "system");
            requireNonNull(leader, "leader");
            requireNonNull(term, "term");
            requireNonNull(seenBy, "seenBy");
        }
    }

    /**
     * {@code members-changed}: the members of a gossip pool, or their states, have changed.
     *
     * @param members the status of all members by node: {@code alive}, {@code failed}, {@code left} …
     * @param seenBy the node that reports it; empty if all agree
     */
    @JsonTypeName("members-changed")
    record MembersChanged(ClusterSystem system, Map<String, String> members, Optional<String> seenBy)
            implements Observation {
        public MembersChanged {
            requireNonNull(system, "system");
            members = sorted(members);
            requireNonNull(seenBy, "seenBy");
        }
    }

    /**
     * {@code node-registered}: the state of a Nomad client, when it is first seen and after each change.
     *
     * @param status Nomad's status: {@code initializing}, {@code ready}, {@code down}, {@code disconnected}
     */
    @JsonTypeName("node-registered")
    record NodeRegistered(String node, String status, boolean eligible, boolean draining) implements Observation {
        public NodeRegistered {
            requireNonNull(node, "node");
            requireNonNull(status, "status");
        }
    }

    /**
     * {@code allocation-changed}: the state of an allocation, when it is first seen and after each change.
     *
     * @param allocation its id
     * @param node the name of the client it is placed on
     * @param desiredStatus Nomad's status: {@code run}, {@code stop}, {@code evict}
     * @param clientStatus Nomad's status: {@code pending}, {@code running}, {@code complete}, {@code failed}, {@code lost},
     *     {@code unknown}; or {@link #REMOVED}
     * @param previous the id of the allocation it replaces
     */
    @JsonTypeName("allocation-changed")
    record AllocationChanged(
            String allocation,
            String job,
            String group,
            String node,
            String desiredStatus,
            String clientStatus,
            Optional<String> previous)
            implements Observation {
        /** The status of an allocation or a deployment that Nomad no longer lists. It has ended at some time since it was last seen. */
        public static final String REMOVED = "removed";

        public AllocationChanged {
            requireNonNull(allocation, "allocation");
            requireNonNull(job, "job");
            requireNonNull(group, "group");
            requireNonNull(node, "node");
            requireNonNull(desiredStatus, "desiredStatus");
            requireNonNull(clientStatus, "clientStatus");
            requireNonNull(previous, "previous");
        }
    }

    /**
     * {@code deployment-changed}: the state of a deployment, when it is first seen and after each change.
     *
     * @param deployment its id
     * @param jobVersion counted from 0
     * @param status Nomad's status: {@code running}, {@code paused}, {@code successful}, {@code failed} …
     * @param description Nomad's description of the status; may be empty
     */
    @JsonTypeName("deployment-changed")
    record DeploymentChanged(String deployment, String job, long jobVersion, String status, String description)
            implements Observation {
        public DeploymentChanged {
            requireNonNull(deployment, "deployment");
            requireNonNull(job, "job");
            requireNonNull(status, "status");
            requireNonNull(description, "description");
        }
    }

    /**
     * {@code request}: a request of a client and its result; recorded when the answer has arrived or the client has given up.
     *
     * <p>The request lasted from {@code startNanos} to {@code startNanos + latency}, by the clock of {@link Timeline#nanos()}. The client
     * measures both, because the observation is recorded a little later.
     *
     * @param client the client's name; a client sends one request at a time
     * @param operation such as {@code write}, {@code read}, {@code cas}, {@code submit-job}
     * @param target the node that was asked
     * @param key what the request is about, such as the key of a register
     * @param value what was written or read, as JSON text ({@code 3}; {@code [1,2]} for a compare-and-set from 1 to 2)
     * @param error the kind of error, such as {@code timeout} or {@code 500}; empty for {@link Outcome#OK}
     * @param freshness of a read: its consistency mode, and how fresh the answer was
     */
    @JsonTypeName("request")
    record Request(
            String client,
            String operation,
            String target,
            Optional<String> key,
            Optional<String> value,
            Outcome outcome,
            long startNanos,
            @JsonProperty("latencyNanos") Duration latency,
            Optional<String> error,
            Optional<Freshness> freshness)
            implements Observation {
        public Request {
            requireNonNull(client, "client");
            requireNonNull(operation, "operation");
            requireNonNull(target, "target");
            requireNonNull(key, "key");
            requireNonNull(value, "value");
            requireNonNull(outcome, "outcome");
            requireNonNull(latency, "latency");
            requireNonNull(error, "error");
            requireNonNull(freshness, "freshness");
        }

        public Request(
                String client,
                String operation,
                String target,
                Optional<String> key,
                Optional<String> value,
                Outcome outcome,
                long startNanos,
                Duration latency,
                Optional<String> error) {
            this(client, operation, target, key, value, outcome, startNanos, latency, error, Optional.empty());
        }
    }

    /**
     * {@code history-judged}: the requests of clients were checked against a consistency guarantee.
     *
     * @param name the guarantee, as a sentence
     * @param model what the operations work on, such as {@code register}
     * @param keys the keys that were checked; empty if the history has only one object
     * @param verdict {@link Verdict#PASSED} if the guarantee holds, {@link Verdict#FAILED} if it is violated,
     *     {@link Verdict#INCONCLUSIVE} if this could not be decided
     * @param reason of the verdict, in a sentence
     * @param windows the smallest parts that show a violation, the clearest first; empty if there is none
     */
    @JsonTypeName("history-judged")
    record HistoryJudged(
            String name, String model, List<String> keys, Verdict verdict, String reason, List<Window> windows)
            implements Observation {
        public HistoryJudged {
            requireNonNull(name, "name");
            requireNonNull(model, "model");
            keys = List.copyOf(keys);
            requireNonNull(verdict, "verdict");
            requireNonNull(reason, "reason");
            windows = List.copyOf(windows);
        }

        /**
         * A part of a history that shows a violation.
         *
         * @param key the key; empty if the history has only one object
         * @param reason the contradiction, in a sentence
         * @param operations that show it, in the order in which they began
         */
        public record Window(Optional<String> key, String reason, List<Asked> operations) {
            public Window {
                requireNonNull(key, "key");
                requireNonNull(reason, "reason");
                operations = List.copyOf(operations);
            }
        }

        /** Refers to the {@link Request} that this client began at this time. */
        public record Asked(String client, long startNanos) {
            public Asked {
                requireNonNull(client, "client");
            }
        }
    }

    /**
     * {@code check}: the result of a check.
     *
     * @param name what must hold, as a sentence
     * @param bound the limit behind the expected value, if there is one
     * @param id names the check across runs, even if its name is reworded; empty if it has none
     * @param measurement the name of the {@link Measurement} that it compares with its bound; empty for other checks
     */
    @JsonTypeName("check")
    record Check(
            String name,
            boolean passed,
            Optional<String> expected,
            Optional<String> actual,
            Optional<Bound> bound,
            Optional<String> id,
            Optional<String> measurement)
            implements Observation {
        public Check {
            requireNonNull(name, "name");
            requireNonNull(expected, "expected");
            requireNonNull(actual, "actual");
            requireNonNull(bound, "bound");
            requireNonNull(id, "id");
            requireNonNull(measurement, "measurement");
        }

        public Check(
                String name,
                boolean passed,
                Optional<String> expected,
                Optional<String> actual,
                Optional<Bound> bound) {
            this(name, passed, expected, actual, bound, Optional.empty(), Optional.empty());
        }

        /** Returns a copy of this check with this id. */
        public Check withId(String stableId) {
            return new Check(name, passed, expected, actual, bound, Optional.of(stableId), measurement);
        }

        /** Returns a copy of this check that is about a measurement's bound. Its id is then such as {@code election-time-within-bound}. */
        public Check withMeasurement(String measured) {
            return new Check(
                    name,
                    passed,
                    expected,
                    actual,
                    bound,
                    Optional.of(measured + "-within-bound"),
                    Optional.of(measured));
        }

        /** A check with an expected and an actual value, but no bound. */
        public static Check of(String name, boolean passed, String expected, String actual) {
            return new Check(name, passed, Optional.of(expected), Optional.of(actual), Optional.empty());
        }
    }

    /**
     * {@code measurement}: a measured number, with its limit if there is one.
     *
     * @param name such as {@code election-time}
     * @param value finite
     * @param unit such as {@code s}; the same as the bound's
     */
    @JsonTypeName("measurement")
    record Measurement(String name, double value, String unit, Optional<Bound> bound) implements Observation {
        public Measurement {
            requireNonNull(name, "name");
            Bound.requireFinite(value, "value");
            requireNonNull(unit, "unit");
            requireNonNull(bound, "bound");
            if (bound.isPresent() && !bound.get().unit().equals(unit)) {
                throw new IllegalArgumentException(
                        "Measurement %s: expected one unit, but the value is in [%s] and its bound in [%s]"
                                .formatted(name, unit, bound.get().unit()));
            }
        }
    }

    /**
     * {@code promise}: whether a documented guarantee held for clients during a fault.
     *
     * @param mode the consistency mode, such as {@code consistent}
     * @param disturbance the fault, such as {@code leader isolated}
     * @param must what must hold
     * @param may what is allowed to happen
     * @param sources the documentation of the guarantee; at least one
     * @param saw what was seen, as text
     */
    @JsonTypeName("promise")
    record Promised(
            String mode, String disturbance, String must, String may, List<String> sources, boolean held, String saw)
            implements Observation {
        public Promised {
            requireNonNull(mode, "mode");
            requireNonNull(disturbance, "disturbance");
            requireNonNull(must, "must");
            requireNonNull(may, "may");
            sources = List.copyOf(sources);
            requireNonNull(saw, "saw");
        }
    }

    /**
     * {@code job-tried}: how a job survived one disturbance.
     *
     * @param disturbance such as {@code drained-client}
     * @param verdict {@link Verdict#PASSED} if it survived, {@link Verdict#FAILED} if not, any other if the test shows neither
     * @param reason of the verdict, in a sentence
     * @param requests the number of client requests meanwhile; empty if there were no clients
     * @param failedRequests the number of them that failed
     * @param longestSilence the longest time without a successful request of any client
     * @param backAfter the time until the job's full count was healthy again: 0 if it always was, empty if it never was
     * @param leftOver what was left behind, as text
     * @param advice proposed changes of the job file
     * @param details which job it was, what the verdict covers, and what was found; empty in runs of earlier releases
     */
    @JsonTypeName("job-tried")
    record JobTried(
            String disturbance,
            Verdict verdict,
            String reason,
            Optional<Integer> requests,
            Optional<Integer> failedRequests,
            @JsonProperty("longestSilenceNanos") Optional<Duration> longestSilence,
            @JsonProperty("backAfterNanos") Optional<Duration> backAfter,
            List<String> leftOver,
            List<Advice> advice,
            Optional<Details> details)
            implements Observation {
        public JobTried {
            leftOver = List.copyOf(leftOver);
            advice = List.copyOf(advice);
            requireNonNull(details, "details");
        }

        /** What was found; none in runs of earlier releases. */
        public List<Finding> findings() {
            return details.map(Details::findings).orElse(List.of());
        }

        /** Whether it has a finding with this id. */
        public boolean has(String findingId) {
            return findings().stream().anyMatch(finding -> finding.is(findingId));
        }

        /** Whether the job came back, but no request and no check showed that it works. */
        public boolean cameBackUnchecked() {
            return verdict == Verdict.INCONCLUSIVE
                    && findings().stream().anyMatch(finding -> finding.id().equals(Finding.NOT_CHECKED));
        }

        /**
         * What a verdict covers, and what it rests on.
         *
         * @param job the job's id
         * @param file the name of the job's file
         * @param asked each request and check, such as {@code GET /health of service web}
         * @param notChecked what nobody checked
         * @param singles how each group with a single instance fared
         * @param conditions empty in runs of earlier releases
         * @param claims those that the job makes, in the order of their constants; none in runs of earlier releases
         * @param leftOut the entries of {@code notChecked} for disturbances that may harm the job and were not chosen, by their labels
         */
        public record Details(
                String job,
                String file,
                List<String> asked,
                List<String> notChecked,
                List<Finding> findings,
                List<Single> singles,
                Optional<Conditions> conditions,
                @JsonSetter(nulls = Nulls.AS_EMPTY) List<Claim> claims,
                @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> leftOut) {
            public Details {
                leftOut = Collections.unmodifiableMap(new LinkedHashMap<>(leftOut));
                claims = List.copyOf(claims);
                requireNonNull(conditions, "conditions");
                requireNonNull(job, "job");
                requireNonNull(file, "file");
                asked = List.copyOf(asked);
                notChecked = List.copyOf(notChecked);
                findings = List.copyOf(findings);
                singles = List.copyOf(singles);
            }

            public Details(
                    String job,
                    String file,
                    List<String> asked,
                    List<String> notChecked,
                    List<Finding> findings,
                    List<Single> singles) {
                this(job, file, asked, notChecked, findings, singles, Optional.empty(), List.of());
            }

            public Details(
                    String job,
                    String file,
                    List<String> asked,
                    List<String> notChecked,
                    List<Finding> findings,
                    List<Single> singles,
                    Optional<Conditions> conditions,
                    List<Claim> claims) {
                this(job, file, asked, notChecked, findings, singles, conditions, claims, Map.of());
            }
        }

        /**
         * Something that a job should do despite a disturbance, and whether it was seen to.
         *
         * @param id {@link #ANSWERS}, {@link #CONNECTS}, {@link #KEEPS_DATA} or {@link #DOES_WORK}
         * @param state {@link #SHOWN}, {@link #FAILED} or {@link #NOT_SHOWN}
         * @param evidence what shows that, or what is missing, in whole sentences
         */
        public record Claim(String id, String state, String evidence) {
            public static final String ANSWERS = "answers";
            /** This stands in place of {@link #ANSWERS}, for a job that got only TCP connections. */
            public static final String CONNECTS = "connects";

            public static final String KEEPS_DATA = "keeps-data";
            public static final String DOES_WORK = "does-work";

            public static final String SHOWN = "shown";
            public static final String FAILED = "failed";
            public static final String NOT_SHOWN = "not-shown";

            public Claim {
                requireNonNull(id, "id");
                requireNonNull(state, "state");
                requireNonNull(evidence, "evidence");
            }
        }

        /**
         * Where and how a disturbance was tried.
         *
         * @param mayFail which requests may fail, and why, such as {@code some (crash)}
         * @param cluster its shape in words
         * @param run the id of the run that has its steps; empty if none was recorded
         * @param togetherWith the other disturbances of the same round
         */
        public record Conditions(String mayFail, String cluster, Optional<String> run, List<String> togetherWith) {
            public Conditions {
                requireNonNull(mayFail, "mayFail");
                requireNonNull(cluster, "cluster");
                requireNonNull(run, "run");
                togetherWith = List.copyOf(togetherWith);
            }
        }

        /**
         * How a group with a single instance fared.
         *
         * @param downFor the longest time in which it did not work
         * @param withData whether it has the data that it wrote; empty if it wrote none, or did not come back
         */
        public record Single(
                String group,
                @JsonProperty("downForNanos") Duration downFor,
                boolean cameBack,
                Optional<Boolean> withData) {
            public Single {
                requireNonNull(group, "group");
                requireNonNull(downFor, "downFor");
                requireNonNull(withData, "withData");
            }
        }
    }

    /** {@code trial-diagnosed}: a trial has ended with these problems. Their changes replace the advice of its {@link JobTried} results. */
    @JsonTypeName("trial-diagnosed")
    record Diagnosed(Diagnosis diagnosis) implements Observation {
        public Diagnosed {
            requireNonNull(diagnosis, "diagnosis");
        }
    }

    /**
     * {@code round-recorded}: all that a trial saw during one disturbance, from which its {@link JobTried} results follow.
     *
     * @param round as plain Java values. Only Nonet's own verdict reads it, so its fields may change in any release
     */
    @JsonTypeName("round-recorded")
    record RoundRecorded(String disturbance, Map<String, Object> round) implements Observation {
        public RoundRecorded {
            requireNonNull(disturbance, "disturbance");
            round = Collections.unmodifiableMap(new LinkedHashMap<>(round));
        }
    }

    /**
     * {@code fault}: a fault has reached another stage.
     *
     * @param id the same at all stages of one fault, unique in the run
     * @param kind such as {@code kill}, {@code freeze}, {@code partition}
     * @param targets the affected nodes, services or links, as text
     * @param detail what exactly was done, or how its effect was verified
     * @param affected the targets as data; empty in runs of earlier releases
     * @param endedEarly whether it was no longer in place when it was healed; empty unless {@link FaultStage#HEALED}, and in runs of
     *     earlier releases
     * @param definition the fault in JSON, from which it can be injected again; empty unless {@link FaultStage#INJECTED}, and in runs of
     *     earlier releases
     */
    @JsonTypeName("fault")
    record Fault(
            String id,
            String kind,
            List<String> targets,
            FaultStage stage,
            Optional<String> detail,
            Optional<Affected> affected,
            Optional<Boolean> endedEarly,
            Optional<String> definition)
            implements Observation {
        /** The detail of the stage {@link FaultStage#HEALED} if the fault was no longer in place by then. */
        public static final String ENDED_EARLY = "it had ended earlier, at an unknown time";

        /** How the detail of the stage {@link FaultStage#HEAL_PROVED} begins if nothing could be verified. */
        public static final String NOT_VERIFIED = "not verified";

        public Fault {
            requireNonNull(id, "id");
            requireNonNull(kind, "kind");
            targets = List.copyOf(targets);
            requireNonNull(stage, "stage");
            requireNonNull(detail, "detail");
            requireNonNull(affected, "affected");
            requireNonNull(endedEarly, "endedEarly");
            requireNonNull(definition, "definition");
        }

        /**
         * What a fault affects: a node, or traffic between nodes.
         *
         * @param node empty for a fault of the network
         * @param service of that node, such as {@code consul}; empty for the machine itself
         * @param sides of a fault of the network; empty if it has another shape, such as a ring
         * @param protocol {@code tcp} or {@code udp} if only that traffic is affected
         * @param system present if only the traffic of its agents is affected
         */
        public record Affected(
                Optional<String> node,
                Optional<String> service,
                Optional<Sides> sides,
                Optional<String> protocol,
                Optional<ClusterSystem> system) {
            public Affected {
                requireNonNull(node, "node");
                requireNonNull(service, "service");
                requireNonNull(sides, "sides");
                requireNonNull(protocol, "protocol");
                requireNonNull(system, "system");
            }

            /** A node's machine, or one of its services. */
            public static Affected ofNode(String node, Optional<String> service) {
                return new Affected(Optional.of(node), service, Optional.empty(), Optional.empty(), Optional.empty());
            }

            /** Traffic between nodes. */
            public static Affected ofTraffic(
                    Optional<Sides> sides, Optional<String> protocol, Optional<ClusterSystem> system) {
                return new Affected(Optional.empty(), Optional.empty(), sides, protocol, system);
            }
        }

        /**
         * Two groups of nodes. The fault affects what each node of {@code from} sends to each node of {@code to}.
         *
         * @param bothWays whether it also affects the opposite direction
         */
        public record Sides(List<String> from, List<String> to, boolean bothWays) {
            public Sides {
                from = List.copyOf(from);
                to = List.copyOf(to);
            }
        }
    }

    /**
     * {@code command-started}: a command of {@code nonet} has begun to work on a kept cluster.
     *
     * @param words as typed after {@code nonet}, without {@code --name}; what may be secret is masked
     */
    @JsonTypeName("command-started")
    record CommandStarted(List<String> words) implements Observation {
        public CommandStarted {
            words = List.copyOf(words);
        }
    }

    /**
     * {@code command-called}: that command as data, if it is a fault, an operation or {@code exec}. It is masked like its words.
     *
     * @param command such as {@code kill}, or {@code node} and {@code add}
     * @param options by their long names, each in one word, such as {@code --for=30s}
     * @param program what {@code exec} runs; else empty
     * @param invocations what it calls on the library's operator. Each is a chain, such as {@code forced} and {@code restart}
     */
    @JsonTypeName("command-called")
    record CommandCalled(
            List<String> command,
            List<String> options,
            List<String> operands,
            List<String> program,
            List<List<Invocation>> invocations)
            implements Observation {
        public CommandCalled {
            command = List.copyOf(command);
            options = List.copyOf(options);
            operands = List.copyOf(operands);
            program = List.copyOf(program);
            invocations = invocations.stream().map(List::copyOf).toList();
        }

        /** A call of one method. Arguments of a variable number are listed one by one. */
        public record Invocation(String method, List<Argument> arguments) {
            public Invocation {
                requireNonNull(method, "method");
                arguments = List.copyOf(arguments);
            }
        }

        /**
         * A value in a call.
         *
         * @param type the full name of a class of the JDK, or the name without a package of one of Nonet, such as {@code Effect$Latency}
         * @param text its value; empty for a record
         * @param parts the components of a record
         */
        public record Argument(String type, String text, List<Argument> parts) {
            public Argument {
                requireNonNull(type, "type");
                requireNonNull(text, "text");
                parts = List.copyOf(parts);
            }
        }
    }

    /**
     * {@code command-input}: that command reads something on the user's computer.
     *
     * @param name the path of a file or folder as typed, or {@link #STANDARD_INPUT}
     * @param copy its copy, relative to the run's folder; empty if none is kept, as of what is large or may be secret
     */
    @JsonTypeName("command-input")
    record CommandInput(String name, Optional<String> copy) implements Observation {
        /** The name for a pipe, a redirected file or a terminal. */
        public static final String STANDARD_INPUT = "-";

        public CommandInput {
            requireNonNull(name, "name");
            requireNonNull(copy, "copy");
        }
    }

    /** {@code nodes-named}: a word such as {@code leader:consul} has stood for these nodes. */
    @JsonTypeName("nodes-named")
    record NodesNamed(String word, List<String> nodes) implements Observation {
        public NodesNamed {
            requireNonNull(word, "word");
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * {@code command-output}: the last lines of a program that {@code nonet exec} ran on a node without a terminal, and that failed. They are
     * untrusted text, without blank lines; what may be secret is masked.
     *
     * @param exitCode on this node
     * @param output of standard output
     * @param errors of standard error
     */
    @JsonTypeName("command-output")
    record CommandOutput(String node, int exitCode, List<String> output, List<String> errors) implements Observation {
        public CommandOutput {
            requireNonNull(node, "node");
            output = List.copyOf(output);
            errors = List.copyOf(errors);
        }
    }

    /** {@code command-ended}: that command has ended; missing if it was interrupted or killed. */
    @JsonTypeName("command-ended")
    record CommandEnded(int exitCode) implements Observation {}

    /**
     * {@code log-line}: a line from an agent's log; untrusted text.
     *
     * @param text without its line end; cut at {@link #TEXT_LIMIT}, with a mark at the end. Secrets are not redacted here; apply a
     *     {@link Redaction} first if there may be any
     */
    @JsonTypeName("log-line")
    record LogLine(String node, String service, String text) implements Observation {
        /** The maximum length in bytes of UTF-8, including the mark. */
        public static final int TEXT_LIMIT = 8 * 1024;

        public LogLine {
            requireNonNull(node, "node");
            requireNonNull(service, "service");
            text = capped(text);
        }
    }

    /**
     * {@code agent-log}: the lines of an agent's log from which a report derives the leaders, the members and the restarts of a run. It is
     * recorded at the end of the run, or before the node is removed.
     *
     * @param service {@code consul} or {@code nomad}
     * @param lines untrusted text, which begins with its own time. The first ones tell the state in which the run found the agent
     */
    @JsonTypeName("agent-log")
    record AgentLog(String node, String service, List<String> lines) implements Observation {
        public AgentLog {
            requireNonNull(node, "node");
            requireNonNull(service, "service");
            lines = List.copyOf(lines);
        }
    }

    /**
     * An observation of an unknown type, written by a newer version.
     *
     * @param fields all fields of its line except time and type, as plain Java values
     */
    record Unknown(String type, Map<String, Object> fields) implements Observation {
        public Unknown {
            requireNonNull(type, "type");
            // Not Map.copyOf: the value of a field may be null.
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }
    }

    /** Shortens a text to {@link LogLine#TEXT_LIMIT}, with a mark at its end. Returns shorter texts unchanged. */
    private static String capped(String text) {
        if (text.length() <= LogLine.TEXT_LIMIT / 3) {
            return text; // Each char has at most three bytes in UTF-8, so a short text need not be encoded.
        }
        int bytes = text.getBytes(UTF_8).length;
        if (bytes <= LogLine.TEXT_LIMIT) {
            return text;
        }
        // 40 bytes are enough for the mark with any number. The encoder stops before a character that does not fit.
        ByteBuffer buffer = ByteBuffer.allocate(LogLine.TEXT_LIMIT - 40);
        CharBuffer rest = CharBuffer.wrap(text);
        UTF_8.newEncoder().onMalformedInput(CodingErrorAction.REPLACE).encode(rest, buffer, true);
        return "%s … [cut, %d bytes]".formatted(text.substring(0, rest.position()), bytes);
    }

    private static Map<String, String> sorted(Map<String, String> map) {
        return Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(map)));
    }
}

package io.nonet.jobs.internal.model;

import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** What a task's event means, by Nomad's name for its type and by its message. An event may be of several. */
public enum EventType {
    TASK_SETUP("Task Setup"),
    DOWNLOADING_ARTIFACTS("Downloading Artifacts"),
    FAILED_DOWNLOAD("Failed Artifact Download"),
    FAILED_VALIDATION("Failed Validation"),
    FAILED_HOOK("Task hook failed"),
    DRIVER_FAILURE("Driver Failure"),
    CANNOT_START("Driver Failure|Setup Failure|Failed Artifact Download"),
    PULLING_IMAGE("Driver", "^Downloading image"),
    /** By {@code recoverablePullError} and {@code pullImage} in {@code drivers/docker}. */
    FAILED_PULL("Driver Failure", "(?i)failed to pull|failed to find docker auth"),
    STALE_LEASE(".*", "duplicate allocation is not allowed"),
    /** By {@code client/allocrunner/taskrunner/vault_hook.go} of Nomad 1.6.3 to 2.0.5. */
    NO_VAULT_TOKEN(".*", "^Vault: (server )?failed to (derive|renew) vault token"),
    TEMPLATE_WAITS("Template"),
    BY_TEMPLATE(".*", "Template"),
    TEMPLATE_FAILED(".*", "^Template failed"),
    /** By {@code processScript} in {@code taskrunner/template/template.go} of Nomad 1.6.3. */
    FAILED_SCRIPT(".*", "(?s)^Template (failed to run script|ran script .* but it exited)"),
    FAILED_SIGNAL(".*", "^Template failed to send signal"),
    SCRIPT_WITHOUT_TASK(".*", "exec operation"),
    STARTED("Started"),
    SIGNAL("Signaling"),
    /** No job has Nomad send it, so it is Nonet's. */
    SIGKILL(event -> SIGNAL.matches(event) && event.details().containsValue("SIGKILL")),
    KILLING("Killing"),
    RESTART_SIGNALED("Restart Signaled"),
    CHECK_RESTART("Restart Signaled", "healthcheck"),
    TEMPLATE_RESTART("Restart Signaled", "Template"),
    LEADER_DEAD("Leader Task Dead"),
    TOLD_TO_END("Killing|Restart Signaled|Leader Task Dead|Sibling Task Failed|Main Tasks Dead"),
    EXIT("Terminated"),
    CLEAN_EXIT(event -> EXIT.matches(event) && detail(event, "exit_code").equals("0")),
    FAILED_EXIT(event -> !detail(event, "exit_code").matches("0?")),
    EXIT_BY_SIGKILL(event -> EXIT.matches(event)
            && (detail(event, "signal").equals("9")
                    || detail(event, "exit_code").equals("137"))),
    OUT_OF_MEMORY(event -> detail(event, "oom_killed").equals("true")),
    KILLED("Killed"),
    RESTARTING("Restarting"),
    ATTEMPTS_USED_UP(event -> detail(event, "restart_reason").contains("Exceeded")),
    NOT_RESTARTING("Not Restarting"),
    RESTART_DECISION("Restarting|Not Restarting"),
    UNRECOVERABLE("Not Restarting", "unrecoverable");

    @SuppressWarnings("ImmutableEnumChecker") // None has any state.
    private final Predicate<Event> test;

    EventType(String type) {
        this(type, "");
    }

    EventType(String type, String message) {
        Predicate<String> hasType = Pattern.compile(type).asMatchPredicate();
        Predicate<String> hasMessage = Pattern.compile(message).asPredicate();
        this.test = event -> hasType.test(event.type()) && hasMessage.test(event.displayMessage());
    }

    EventType(Predicate<Event> test) {
        this.test = test;
    }

    public boolean matches(Event event) {
        return test.test(event);
    }

    public boolean isIn(TaskState task) {
        return task.events().stream().anyMatch(test);
    }

    public Optional<Event> lastIn(TaskState task) {
        return task.events().stream().filter(test).reduce((earlier, later) -> later);
    }

    /** How long Nomad waits before it starts the task again; empty unless it is waiting. */
    public static Optional<Duration> restartDelay(TaskState task) {
        return task.events().stream()
                .reduce((earlier, later) -> later)
                .filter(RESTARTING::matches)
                .map(EventType::startDelay);
    }

    /** Returns the delay of {@link #RESTARTING}. */
    public static Duration startDelay(Event event) {
        return Duration.ofNanos(Long.parseLong(event.details().getOrDefault("start_delay", "0")));
    }

    /** Vault's own words in {@link #NO_VAULT_TOKEN}, which follow its address and the status; or else the whole message. On one line. */
    public static String vaultReason(Event event) {
        return event.displayMessage()
                .replaceFirst("(?s).*\\bErrors:\\s*\\*", "")
                .replaceAll("\\s+", " ")
                .strip();
    }

    /** How to give a template the data that this event names; empty if it names none. */
    public static Optional<String> howToSupply(Event event) {
        String reason = event.displayMessage();
        if (reason.contains("vault.read(")) {
            return Optional.of("The job waits for a secret: set it with --secret PATH/KEY=VALUE, or in VaultNeeds.");
        }
        if (reason.contains("kv.block(")) {
            return Optional.of("The job waits for a Consul key: set it with --key PATH=VALUE, or in JobNeeds.");
        }
        return reason.contains("nomad.var")
                ? Optional.of(
                        "The job waits for a Nomad variable: set it with --nomad-variable PATH/ITEM=VALUE, or in JobNeeds.")
                : Optional.empty();
    }

    private static String detail(Event event, String name) {
        return event.details().getOrDefault(name, "");
    }
}

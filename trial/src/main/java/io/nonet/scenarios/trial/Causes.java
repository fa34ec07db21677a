package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.scenarios.trial.Disk.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why a group failed: what Nomad did to its tasks, by their events, and what to change. */
final class Causes {
    private static final Pattern PORT_TAKEN =
            Pattern.compile("(?i)address (already )?in use|port is already allocated|EADDRINUSE");
    private static final Set<String> CANNOT_START =
            Set.of("Driver Failure", "Setup Failure", "Failed Artifact Download");
    private static final int LONGEST_OUTPUT = 200;

    final List<Finding> findings = new ArrayList<>();
    final List<Advice> advice = new ArrayList<>();

    private final Group group;
    private final List<Happened> events = new ArrayList<>();
    private final BiFunction<Allocation, String, List<String>> output;

    /**
     * An event of a task.
     *
     * @param wasAsked whether Nomad or Nonet had just told the task to end
     */
    private record Happened(Allocation allocation, String task, Event event, boolean wasAsked) {
        String subject() {
            return "task " + task + " of " + Job.name(allocation);
        }
    }

    /**
     * Explains the events since the disturbance began.
     *
     * @param before the allocations at that time
     * @param now the group's allocations since then, with their latest events
     * @param output the lines that a task of an allocation has written
     */
    Causes(
            Group group,
            List<Allocation> before,
            List<Allocation> now,
            BiFunction<Allocation, String, List<String>> output) {
        this.group = group;
        this.output = output;
        Set<Event> old = before.stream()
                .flatMap(allocation -> allocation.taskStates().values().stream())
                .flatMap(state -> state.events().stream())
                .collect(Collectors.toSet());
        for (Allocation allocation : now) {
            allocation.taskStates().forEach((task, state) -> {
                boolean wasAsked = false;
                for (Event event : state.events()) {
                    if (!old.contains(event)) {
                        events.add(new Happened(allocation, task, event, wasAsked));
                    }
                    wasAsked = asksToEnd(event) || (wasAsked && !event.type().equals("Started"));
                }
            });
        }
        events.sort(Comparator.comparing(one -> requireNonNullElse(one.event().time(), Instant.EPOCH)));
        templateRestarts();
        restartsByChecks();
        ends();
    }

    private static boolean asksToEnd(Event event) {
        return Set.of("Killing", "Restart Signaled", "Leader Task Dead", "Sibling Task Failed", "Main Tasks Dead")
                        .contains(event.type())
                || (event.type().equals("Signaling") && event.details().containsValue("SIGKILL"));
    }

    private List<Happened> restarts(String reason) {
        return events.stream()
                .filter(one -> one.event().type().equals("Restart Signaled")
                        && one.event().displayMessage().contains(reason))
                .toList();
    }

    private void templateRestarts() {
        List<Happened> restarts = restarts("Template");
        restarts.stream().map(Happened::task).distinct().forEach(task -> {
            long instances = restarts.stream()
                    .filter(one -> one.task().equals(task))
                    .map(one -> one.allocation().id())
                    .distinct()
                    .count();
            findings.add(Findings.cause(
                    "template-restart",
                    "A template restarted task %s in %s of %s, since what it reads had changed. Nomad does that in all"
                                    .formatted(task, Words.count(instances, "instance"), group)
                            + " instances at once, but for the template's splay, and leaves them listed as healthy."));
            if (group.tasks()
                    .anyMatch(json -> text(json, "Name").equals(task)
                            && json.findValuesAsText("Envvars").contains("true"))) {
                findings.add(
                        Findings.cause(
                                "template-restart",
                                "A template with env = true can only restart task " + task
                                        + ". To change its values by a rolling update instead, give it change_mode = \"noop\"."));
            }
            changeMode(
                    task,
                    Set.of("", "restart"),
                    "Let the task reload the file on a signal; use the signal that its program reloads on. If it cannot, set a"
                            + " splay much longer than a restart, such as splay = \"60s\", so that instances rarely restart together.");
        });
    }

    private void restartsByChecks() {
        restarts("healthcheck").stream()
                .findFirst()
                .ifPresent(one -> findings.add(Findings.cause(
                        "check-restart",
                        "Nomad restarted " + one.subject() + " by its check_restart ("
                                + one.event().displayMessage()
                                + "). Raise its grace or limit, and check only what a restart can mend.")));
    }

    /** The first task that ended by itself or could not start, and the first that Nomad did not restart. */
    private void ends() {
        events.stream()
                .filter(one -> CANNOT_START.contains(one.event().type())
                        || one.event().displayMessage().startsWith("Template failed")
                        || (one.event().type().equals("Terminated") && !one.wasAsked() && !isDone(one)))
                .findFirst()
                .ifPresent(this::end);
        events.stream()
                .filter(one -> one.event().type().equals("Not Restarting") && !isDone(one))
                .findFirst()
                .ifPresent(one -> findings.add(Findings.cause(
                        "not-restarted",
                        "Nomad did not restart " + one.subject() + ": "
                                + one.event().displayMessage() + ". The block restart decides that.")));
    }

    /** Whether the task is one that should end, or was on a client that Nomad has given up. */
    private boolean isDone(Happened one) {
        boolean endsByItself = !group.lastingTasks().contains(one.task());
        return (endsByItself
                        && one.event().details().getOrDefault("exit_code", "0").equals("0"))
                || one.allocation().desiredDescription().contains("node is down");
    }

    private void end(Happened one) {
        Event event = one.event();
        List<String> lines = event.type().equals("Terminated") ? output.apply(one.allocation(), one.task()) : List.of();
        Optional<String> taken = Stream.concat(Stream.of(event.displayMessage()), lines.stream())
                .filter(line -> PORT_TAKEN.matcher(line).find())
                .findFirst();
        if (taken.isPresent()) {
            findings.add(Findings.cause(
                    "port-taken",
                    "A port of " + one.subject() + " was taken: " + Words.shortened(taken.get(), LONGEST_OUTPUT)
                            + ". Declare the port in the block network and listen on NOMAD_PORT_<label>, so that Nomad keeps"
                            + " instances apart."));
        } else if (event.details().getOrDefault("oom_killed", "").equals("true")) {
            findings.add(Findings.cause(
                    "out-of-memory", "The kernel killed " + one.subject() + " for lack of memory. Raise its memory."));
        } else {
            String last = lines.isEmpty()
                    ? ""
                    : "; its last output: " + Words.shortened(lines.get(lines.size() - 1), LONGEST_OUTPUT);
            findings.add(Findings.cause(
                    "task-ended",
                    (event.type().equals("Terminated")
                                    ? "Without being told to, " + one.subject() + " ended"
                                    : "Nomad could not run " + one.subject())
                            + " (" + event.displayMessage() + ")" + last));
        }
    }

    /** Explains requests that do not succeed again by the templates that look up services. */
    void staleAddresses() {
        group.tasks().forEach(task -> task.path("Templates").forEach(template -> {
            if (!Lookup.inTemplate(template).isEmpty()) {
                staleAddresses(text(task, "Name"), template);
            }
        }));
    }

    private void staleAddresses(String task, JsonNode template) {
        String subject = "The template " + text(template, "DestPath") + " of task " + task + " lists the instances of "
                + Words.some(Lookup.inTemplate(template).stream()
                        .map(Lookup::service)
                        .toList());
        String mode = text(template, "ChangeMode");
        if (mode.equals("noop")) {
            findings.add(
                    Findings.cause(
                            "stale-template",
                            subject
                                    + ", but has change_mode = \"noop\": the task is not told when they move, and keeps the old addresses."));
            changeMode(
                    task,
                    Set.of("noop"),
                    "Tell the task when the file changes; use the signal that its program reloads on.");
        } else if (mode.equals("signal")) {
            findings.add(Findings.cause(
                    "stale-template",
                    subject + ", and sends " + text(template, "ChangeSignal")
                            + " when they move. Check that the program reloads on that change_signal; else use change_mode = \"restart\""
                            + " with a splay."));
        }
    }

    /** Advises a signal for each template of a task that has one of these modes, and reads something that can change. */
    private void changeMode(String task, Set<String> modes, String why) {
        group.tasks()
                .filter(json -> text(json, "Name").equals(task))
                .flatMap(json -> json.path("Templates").valueStream())
                .filter(template -> modes.contains(text(template, "ChangeMode")))
                // Nomad refuses a signal for these: a process cannot load its environment again.
                .filter(template -> !template.path("Envvars").asBoolean())
                .filter(template -> Lookup.actions(template).stream()
                        .anyMatch(action ->
                                action.matches("(?s).*\\b(service|connect|nomad[A-Z]|key|ls\\b|tree|node|secret).*")))
                .forEach(template -> advice.add(
                        new Advice("change_mode", why, """
                        group "%s" {
                          task "%s" {
                            template {
                              destination   = "%s"
                              change_mode   = "signal"
                              change_signal = "SIGHUP"
                            }
                          }
                        }""".formatted(group.name, task, text(template, "DestPath")))));
    }

    /** Explains that a new instance failed its requests for this time. */
    void earlyCheck(Probe probe, Duration time) {
        boolean hasCheck =
                probe.registrations().stream().anyMatch(block -> !block.checks().isEmpty());
        findings.add(Findings.cause(
                "early-check",
                (hasCheck
                                ? "The check of service " + probe.service() + " passed"
                                : "Nomad listed service " + probe.service())
                        + " before a new instance was ready: it failed requests for " + Words.seconds(time)
                        + ". Let a check ask what clients ask, at their port."));
    }

    /** Explains that the user's check failed while instances were replaced that passed their own. */
    void weakCheck(Probe probe) {
        findings.add(Findings.cause(
                "early-check",
                "Nomad took the new instances of service " + probe.service()
                        + " for healthy while your check failed. If their"
                        + " check passed before the service was ready, let it ask what yours asks."));
    }

    /** Advises what keeps the data that was left behind. */
    void lostData(DataLoss loss, boolean wasStopped) {
        boolean onOwnDisk = loss.places().contains(Place.DATA) || loss.places().contains(Place.LOCAL);
        if (onOwnDisk
                && wasStopped
                && !group.json.path("EphemeralDisk").path("Migrate").asBoolean()) {
            advice.add(new Advice(
                    "ephemeral_disk",
                    "Let Nomad copy alloc/data and local to the replacement. It cannot when a client is lost: data that must outlive"
                            + " one belongs on shared storage or in a database.",
                    """
                    group "%s" {
                      ephemeral_disk {
                        sticky  = true
                        migrate = true
                      }
                    }""".formatted(group.name)));
        } else if (!loss.data().isEmpty()) {
            findings.add(Findings.cause(
                    "data-stays",
                    loss.places().contains(Place.VOLUME) || loss.places().contains(Place.HOST_PATH)
                            ? "A volume or path of a client stays there, whatever ephemeral_disk says, and Nomad may start the"
                                    + " replacement anywhere. Tie " + group
                                    + " to the client that has its data with a constraint, or use"
                                    + " storage that all clients share."
                            : "Nomad moves only alloc/data and local, and only from a client that it can reach. Keep the data in a"
                                    + " volume and tie " + group
                                    + " to its client with a constraint, or use shared storage."));
        }
    }
}

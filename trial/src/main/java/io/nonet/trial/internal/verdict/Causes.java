package io.nonet.trial.internal.verdict;

import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.vault.VaultLogin;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.verdict.TaskEvents.Happened;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Why a group failed: what Nomad did to its tasks, by their events, and what to change. */
public final class Causes {
    private static final Pattern PORT_TAKEN =
            Pattern.compile("(?i)address (already )?in use|port is already allocated|EADDRINUSE");
    private static final int LONGEST_OUTPUT = 200;

    public final List<Finding> findings = new ArrayList<>();
    public final List<Advice> advice = new ArrayList<>();

    private final Group group;
    private final TaskEvents events;
    private final List<String> output;

    /**
     * Explains the events since the disturbance began.
     *
     * @param output the last lines of the {@linkplain TaskEvents#firstEnd first task that ended}
     */
    Causes(Group group, TaskEvents events, List<String> output) {
        this.group = group;
        this.events = events;
        this.output = output;
        TemplateCauses.ofRestarts(group, events).addTo(this);
        restartsByChecks();
        ends();
    }

    /**
     * The causes of a start that has failed, in sentences.
     *
     * @param told what the result says already; an event that it quotes is not told again
     */
    public static List<String> ofStart(Group group, TaskEvents events, List<String> output, String told) {
        Causes causes = new Causes(group, events, output);
        boolean quotesEnd = events.firstEnd()
                        .filter(end -> told.contains(end.event().displayMessage()))
                        .isPresent()
                && output.stream().skip(Math.max(0, output.size() - 1)).allMatch(told::contains);
        return causes.findings.stream()
                .filter(cause -> !quotesEnd
                        || !Findings.isAny(
                                cause, FindingType.TASK_ENDED, FindingType.NOT_RESTARTED, FindingType.VAULT_LOGIN))
                .map(Finding::text)
                .toList();
    }

    private void restartsByChecks() {
        boolean isInGroup = group.block().services().stream()
                .flatMap(service -> service.checks().stream())
                .anyMatch(check -> check.restartLimit().isPresent());
        String remedy = (isInGroup
                        ? "The grace of a service in the group counts from the start of the allocation, so a longer one helps only at"
                                + " first. Move the service into the task, or raise the limit."
                        : "Raise its grace or limit.")
                + " Check only what a restart can mend.";
        events.restarts("healthcheck").stream()
                .findFirst()
                .ifPresent(one -> found(
                        one.task(),
                        FindingType.CHECK_RESTART.finding("Nomad restarted " + one.subject() + " by its check_restart ("
                                + one.event().displayMessage()
                                + "). " + remedy)));
    }

    /** Whether a check has restarted the same task again. */
    boolean hasRepeatedCheckRestart() {
        List<Happened> restarts = events.restarts("healthcheck");
        return restarts.stream().map(Happened::subject).distinct().count() < restarts.size();
    }

    /** The first task that ended by itself or could not start, and the first that Nomad did not restart. */
    private void ends() {
        events.firstEnd().ifPresent(this::end);
        events.firstNotRestarted()
                .ifPresent(one -> found(
                        one.task(),
                        FindingType.NOT_RESTARTED.finding("Nomad did not restart " + one.subject() + ": "
                                + one.event().displayMessage() + ". The block restart decides that.")));
    }

    private void end(Happened one) {
        Event event = one.event();
        List<String> lines = one.isExit() ? output : List.of();
        Optional<String> taken = Stream.concat(Stream.of(event.displayMessage()), lines.stream())
                .filter(line -> PORT_TAKEN.matcher(line).find())
                .findFirst();
        if (VaultLogin.hasFailed(event)) {
            found(
                    one.task(),
                    FindingType.VAULT_LOGIN.finding(
                            "Nomad killed " + one.subject() + ", since it got no token from Vault: "
                                    + Phrases.shortened(VaultLogin.reason(event), LONGEST_OUTPUT)
                                    + ". It does not restart such a task; the block reschedule decides whether and when another replaces it."));
        } else if (event.displayMessage().contains("duplicate allocation is not allowed")) {
            found(
                    one.task(),
                    FindingType.STALE_LEASE.finding("After the reboot, Nomad " + group.nomad()
                            + " could not restore the bridge network of " + Phrases.name(one.allocation())
                            + ", since the lease of its address was still on the disk. That fails the instance, whatever its block restart says"
                            + (group.isSystem() ? ", and nothing reschedules one of a system job." : ".")));
        } else if (TaskEvents.isOfFailedScript(event)) {
            found(
                    one.task(),
                    FindingType.CHANGE_SCRIPT.finding(
                            "The change_script of a template of " + one.subject()
                                    + (event.displayMessage().contains("exec operation")
                                            ? " could not run: an agent that restarts renders the template before it can reach the task again"
                                            : " failed (" + Phrases.shortened(event.displayMessage(), LONGEST_OUTPUT)
                                                    + ")")
                                    + ". With fail_on_error Nomad then kills the task, without its shutdown_delay; else the task keeps the old text."));
        } else if (events.wasEndedBySignal(one)) {
            found(
                    one.task(),
                    FindingType.ENDED_BY_SIGNAL.finding(
                            "Nomad sent " + one.subject() + " "
                                    + templatesOf(one.task())
                                            .filter(template ->
                                                    template.changeMode().equals("signal"))
                                            .findFirst()
                                            .map(template -> template.changeSignal()
                                                    + ", the change_signal of its template " + template.destination())
                                            .orElse("a signal")
                                    + ", and that ended it (" + event.displayMessage()
                                    + "). Every instance gets it at about the same time. A shell that starts the program without exec ends on such a signal, and so does a program that has no handler for it."));
        } else if (taken.isPresent()) {
            found(
                    one.task(),
                    FindingType.PORT_TAKEN.finding("A port of " + one.subject() + " was taken: "
                            + Phrases.shortened(taken.get(), LONGEST_OUTPUT)
                            + ". Declare the port in the block network and listen on NOMAD_PORT_<label>, so that Nomad keeps"
                            + " instances apart."));
        } else if (event.details().getOrDefault("oom_killed", "").equals("true")) {
            found(
                    one.task(),
                    FindingType.OUT_OF_MEMORY.finding(
                            "The kernel killed " + one.subject() + " for lack of memory. Raise its memory."));
        } else {
            String last = lines.isEmpty()
                    ? ""
                    : "; its last output: " + Phrases.shortened(lines.get(lines.size() - 1), LONGEST_OUTPUT);
            found(
                    one.task(),
                    FindingType.TASK_ENDED.finding((one.isExit()
                                    ? "Without being told to, " + one.subject() + " ended"
                                    : "Nomad could not run " + one.subject())
                            + " (" + event.displayMessage() + ")" + last));
        }
    }

    /** Its line tells it from the same cause in another task. */
    private void found(String task, Finding cause) {
        findings.add(group.task(task)
                .map(block -> Findings.at(block.origin(), cause))
                .orElse(cause));
    }

    private Stream<TemplateBlock> templatesOf(String task) {
        return group.task(task).stream().flatMap(own -> own.templates().stream());
    }

    /** Explains that a new instance failed its requests for this time. */
    void earlyCheck(ServiceProbe probe, Duration time) {
        boolean hasCheck =
                probe.registrations().stream().anyMatch(block -> !block.checks().isEmpty());
        findings.add(FindingType.EARLY_CHECK.finding((hasCheck
                        ? "The check of service " + probe.service() + " passed"
                        : "Nomad listed service " + probe.service())
                + " before a new instance was ready: it failed requests for " + Phrases.seconds(time)
                + ". Let a check ask what callers ask, at their port."));
    }

    /** Explains that the user's check failed while instances were replaced that passed their own. */
    void weakCheck(ServiceProbe probe) {
        findings.add(FindingType.EARLY_CHECK.finding("Nomad took the new instances of service " + probe.service()
                + " for healthy while your check failed. If their"
                + " check passed before the service was ready, let it ask what yours asks."));
    }
}

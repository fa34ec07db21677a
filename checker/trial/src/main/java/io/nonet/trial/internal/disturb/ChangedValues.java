package io.nonet.trial.internal.disturb;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Polling;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.Changed;
import io.nonet.trial.internal.round.JobObservation.RenderedSilently;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Changes the keys, variables or secrets that a job's templates read, and waits until Nomad has notified the tasks. The old values return
 * after the verdict.
 */
final class ChangedValues {

    private final RoundContext context;
    final List<Group> groups;
    final List<LiveTemplate> templates;

    /** The templates that use a changed value, each with when it was rendered before. */
    private final Map<LiveTemplate, String> affected = new HashMap<>();

    private final Set<String> changed = new HashSet<>();

    /** Aims at these groups. */
    ChangedValues(RoundContext context, Predicate<Group> which) {
        this.context = context;
        this.groups = context.victims.aimAt(which);
        this.templates = LiveTemplate.in(context, groups);
    }

    /** Whether a value that it reads was changed. */
    boolean affects(LiveTemplate template) {
        return affected.containsKey(template);
    }

    /**
     * Changes a value slightly, unless it was changed before.
     *
     * @param users the templates that read it
     */
    void change(String what, String old, List<LiveTemplate> users, Consumer<String> write) {

        Timeline timeline = context.cluster.timeline();
        String value = other(old);
        if (!timeline.redaction().apply(old).equals(old)) {
            timeline.keepSecret(List.of(value));
        }
        write(what, users, () -> write.accept(value), () -> write.accept(old));
    }

    /** Makes any change, and remembers how to undo it. */
    void write(String what, List<LiveTemplate> users, Runnable change, Runnable undo) {
        // A second change could undo the first.
        if (!changed.add(what)) {
            return;
        }
        users.forEach(one -> affected.computeIfAbsent(one, LiveTemplate::rendered));
        context.story.step("change " + what, change);
        context.undoAfterVerdict(undo);
        context.notes.tookEffect(what + " was changed");
        users.forEach(one -> context.notes.saw(one.job(), new Changed(what)));
    }

    /** A value of the same form. One that has a structure, such as a certificate or JSON, only gets white space. */
    static String other(String value) {
        if (value.matches("true|false")) {
            return String.valueOf(value.equals("false"));
        }
        if (value.matches("(?s)[{\\[].*|.*\n.*")) {
            // A line break would end a quoted value in a template with env = true.
            return value + (value.contains("\n") ? "\n" : " ");
        }
        Matcher last = Pattern.compile(
                        value.matches("\\d+\\p{Alpha}{1,3}") ? "\\d(?=\\D*$)" : "\\p{Alnum}(?=\\P{Alnum}*$)")
                .matcher(value);
        return !last.find()
                ? value + "1"
                : last.replaceFirst(found -> switch (found.group()) {
                    case "1" -> "2";
                    case "a" -> "f";
                    default -> found.group().matches("\\d") ? "1" : "a";
                });
    }

    /** Waits until the tasks have the new values. */
    void await() {
        Set<LiveTemplate> reached = new HashSet<>();
        Duration limit = affected.keySet().stream()
                .map(one -> one.block().longestDelay())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .plus(context.jobs.timers.clients().templateWait())
                .plus(ShortTimers.LEASE)
                .plus(Polling.SOON);
        context.waits.until("the tasks have the new values", limit, Waits.that(() -> {
            affected.forEach((one, before) -> {
                if (!reached.contains(one)
                        && (one.block().tellsItsTask()
                                ? one.hasNewEvent(EventType.BY_TEMPLATE)
                                : !one.rendered().equals(before))) {
                    reached.add(one);
                }
            });
            return reached.size() == affected.size();
        }));
        // A task that is told to restart goes on for its shutdown_delay.
        context.waits.until(
                "the tasks that restart have ended",
                Waits.RECOVERY.plus(context.jobs.killTimeout()),
                Waits.that(() -> reached.stream()
                        .noneMatch(one -> one.task().reload().events().stream()
                                .reduce("", (earlier, later) -> later)
                                .matches("Restart Signaled|Waiting for shutdown delay"))));
        context.faults.hold();
        groups.stream()
                .filter(group -> reached.stream().noneMatch(one -> one.group().equals(group)))
                .forEach(group -> context.notes.notShown(
                        context.jobs.of(group),
                        "no template of a running task of " + group + " was seen to render a changed value"));
        reached.stream()
                .filter(one -> !one.block().tellsItsTask())
                .forEach(one -> context.notes.saw(
                        one.job(),
                        new RenderedSilently(
                                one.block().origin(),
                                one.block().destination(),
                                one.task().name())));
    }
}

package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kinds of trouble that a task group has shown during a disturbance, or that a dry run expects of it.
 *
 * @param instances of its service; 0 without one
 * @param killed a task that Nomad killed since it did not stop in time
 */
public record Symptoms(
        Group group,
        Impact impact,
        List<ServiceProbe> probes,
        int instances,
        Optional<String> killed,
        Set<Symptom> all) {
    /** Clients ask several times in this time. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(1);

    public static Symptoms of(GroupFacts facts) {
        RoundRecord round = facts.round.record;
        boolean wasAsked = !facts.services.isEmpty();
        boolean wasDown = facts.instances == 1
                || facts.seen.down().isPresent()
                || facts.downFor.compareTo(NOTICEABLE) > 0
                || facts.failedRequests().anyMatch(Requests::foundNoInstance);
        Predicate<Symptom> shows = symptom -> switch (symptom) {
            case FAILED ->
                facts.hasSuffered()
                        && (!wasAsked || facts.failedRequests().findAny().isPresent());
            case SILENT -> facts.hasSuffered() && facts.downFor.compareTo(facts.limits.oneLostRequest()) > 0;
            case NOT_RECOVERED -> facts.job.unhealthy().isPresent();
            case ON_ONE_CLIENT -> GroupRecord.clients(facts.seen.before()).size() == 1;
            case MAY_HAVE_TWIN -> facts.mayHaveTwin();
            case NO_REQUESTS -> !wasAsked;
            case KEPT_SERVING -> wasAsked && !wasDown;
            case PINNED -> facts.seen.pinnedTo().isPresent() && facts.impact.has(DisturbanceEffect.TAKES_CLIENT_AWAY);
            case ONE_WRITER ->
                facts.services.stream().anyMatch(one -> round.answering(one.traffic) < round.instances(one.probe));
        };
        Set<Symptom> all = Stream.of(Symptom.values()).filter(shows).collect(Collectors.toUnmodifiableSet());
        return new Symptoms(facts.group, facts.impact, facts.probes(), facts.instances, killed(facts.seen), all);
    }

    private static Optional<String> killed(GroupRecord seen) {
        return seen.seen().stream()
                .flatMap(allocation -> allocation.taskStates().entrySet().stream())
                .filter(task -> task.getValue().events().stream()
                        .dropWhile(event -> !EventType.KILLING.matches(event))
                        .anyMatch(EventType.EXIT_BY_SIGKILL::matches))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    public boolean have(Symptom symptom) {
        return all.contains(symptom);
    }

    /** Whether it has failed although Nomad only stopped instances. */
    public boolean failedDuringStop() {
        return have(Symptom.FAILED) && impact.kind() == Kind.GRACEFUL;
    }

    /** Whether Nomad stopped instances while another could take their requests. Else no gentler stop helps. */
    public boolean couldHandOver() {
        return impact.kind() == Kind.GRACEFUL
                && !have(Symptom.NO_REQUESTS)
                && (instances > 1 || group.isSystem() || (impact.has(DisturbanceEffect.UPDATES) && group.hasCanary()));
    }

    public boolean failedInHandover() {
        return have(Symptom.FAILED) && couldHandOver();
    }

    /** Whether it was down with several instances, and has no {@code spread} by an attribute with this word. */
    public boolean lackedASpread(String word) {
        return have(Symptom.SILENT)
                && !have(Symptom.PINNED)
                && group.count() > 1
                && group.block().placement().spreads().stream()
                        .noneMatch(spread -> spread.attribute().contains(word));
    }

    public boolean wasDownInUpdate() {
        return impact.has(DisturbanceEffect.UPDATES) && failedDuringStop() && !have(Symptom.KEPT_SERVING);
    }
}

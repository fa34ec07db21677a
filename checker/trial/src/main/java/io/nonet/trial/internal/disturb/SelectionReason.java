package io.nonet.trial.internal.disturb;

import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.trial.internal.round.Group;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The reason why something in a job file selects an additional disturbance, such as an outage of Vault for a job that reads secrets.
 *
 * @param reason in words that follow "since"
 * @param isDefault whether a trial runs it unasked. It does not if that takes minutes, or shows only what the reason says
 * @param isForAvailability whether a trial leaves it out if recovery is the goal
 */
public record SelectionReason(String reason, boolean isDefault, boolean isForAvailability) {
    public SelectionReason(String reason, boolean isDefault) {
        this(reason, isDefault, false);
    }

    static SelectionReason toRun(String reason) {
        return new SelectionReason(reason, true);
    }

    static SelectionReason toOffer(String reason) {
        return new SelectionReason(reason, false);
    }

    /** Returns the reason for a group with a template of this kind. */
    static Optional<String> ofTemplate(Group group, Predicate<TemplateBlock> which, String does) {
        return group.block().templates().stream()
                .filter(template -> !template.isOnce() && which.test(template))
                .findFirst()
                .map(template -> "the template " + template.destination() + " of " + group + " " + does);
    }

    /** Returns the reason for a group that gets something only at its first start, or from Vault. */
    static Optional<String> ofStart(Group group) {
        return group.block().tasks().stream()
                .flatMap(task -> Stream.of(
                                task.preparesOnce() ? " runs only once, as a " + task.hook() + " task" : "",
                                task.downloadsSecrets() ? " has an artifact in its folder secrets" : "",
                                task.usesVault() ? " has a token of Vault" : "")
                        .filter(words -> !words.isEmpty())
                        .map(words -> "task " + task.name() + " of " + group + words))
                .filter(any -> !group.isBatch())
                .findFirst();
    }
}

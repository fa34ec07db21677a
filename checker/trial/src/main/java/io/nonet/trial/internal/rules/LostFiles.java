package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DATA_LEFT_BEHIND;
import static io.nonet.trial.internal.finding.FindingType.DATA_NOT_USED;
import static io.nonet.trial.internal.finding.FindingType.DATA_SHRUNK;

import io.nonet.observe.Finding;
import io.nonet.trial.internal.facts.DataLoss;
import io.nonet.trial.internal.facts.FileFate;
import io.nonet.trial.internal.facts.GroupData.Evidence;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It checks that this holds: a replacement must go on with the
 * files that hold its data, unless something else shows that it has got the data back.
 */
final class LostFiles implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        DataLoss loss = facts.data.files;
        Evidence evidence = facts.data.evidence(facts.round.checkPassed());
        Group group = facts.group;
        String excuse =
                "If the program restores this data, verify that with --check. If the data is disposable, mark it with --cache.";
        loss.where(FileFate.LEFT_BEHIND)
                .map(files -> "The data of " + group + " was left behind: its replacement started without " + files)
                .ifPresent(text -> report.add(finding(DATA_LEFT_BEHIND, text, excuse, evidence)));
        loss.paths(FileFate.NOT_USED, FileFate.NAMED_AFTER_HOST)
                .map(files -> "The data of " + group + " is still there, but its replacement made new files beside it,"
                        + " and does not use " + files)
                .ifPresent(text -> report.add(finding(DATA_NOT_USED, text, excuse, evidence)));
        loss.paths(FileFate.SHRUNK)
                .map(files -> "After its restart, " + group + " has less in " + files + " than before, or nothing")
                .ifPresent(text -> report.add(
                        finding(DATA_SHRUNK, text, "If it only tidied up, show that with --check.", evidence)));
        loss.where(FileFate.NO_DATA)
                .map(files -> "The replacement in " + group + " does not have " + files
                        + ". Nonet takes that for a log, a cache or a file that is written anew, and not for data.")
                .ifPresent(text -> report.add(FindingType.OTHER_FILES, text));
    }

    private static Finding finding(FindingType type, String text, String excuse, Evidence evidence) {
        return switch (evidence) {
            case NONE -> type.finding(text + ". " + excuse);
            case CHECK_PASSED -> type.excused(text + ". Your check passed nevertheless.", Optional.empty());
            case RECORDS_ARE_THERE -> type.excused(text + ". Your records were there nevertheless.", Optional.empty());
            case HAS_PEERS ->
                FindingType.NOT_SHOWN.finding(text
                        + ". Nonet cannot tell whether its peers gave that back; show it with --records or --check.");
        };
    }
}

package io.nonet.jobs.internal.outline;

import io.nonet.jobs.internal.values.Hidden;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options with which a job file is parsed, apart from the values of its variables.
 *
 * @param scope empty for the one that follows from the working folder of this process
 * @param isHcl1 whether Nomad's old parser reads it
 * @param secrets more texts to hide: a job may have the secrets of others, from a file or from a command that renders it
 * @param isOldVersion whether a change replaces it. Its wrong references do not count then, since the change may fix them
 */
public record Reading(
        Optional<FileScope> scope,
        boolean isHcl1,
        Hidden<List<String>> secrets,

        boolean isVersionChosen,
        boolean isOldVersion) {
    public static final Reading USUAL = new Reading(Optional.empty(), false, Hidden.of(List.of()), false, false);

    public FileScope scopeOf(Path jobFile) {
        return scope.orElseGet(() -> FileScope.of(jobFile, Path.of("")));
    }

    public Reading in(FileScope other) {
        return new Reading(Optional.of(other), isHcl1, secrets, isVersionChosen, isOldVersion);
    }

    public Reading asHcl1() {
        return new Reading(scope, true, secrets, isVersionChosen, isOldVersion);
    }

    public Reading asOldVersion() {
        return new Reading(scope, isHcl1, secrets, isVersionChosen, true);
    }

    public Reading hiding(List<String> texts) {
        return new Reading(scope, isHcl1, Hidden.of(texts), isVersionChosen, isOldVersion);
    }

    /** Says whether the user has chosen Nomad's version, even if that is the default one. */
    public Reading withVersionChosen(boolean isChosen) {
        return new Reading(scope, isHcl1, secrets, isChosen, isOldVersion);
    }
}

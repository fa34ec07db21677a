package io.nonet.observe.internal;

import io.nonet.observe.Finding;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of warning that a run records beside its verdict. Run files store their ids, so a name cannot change. */
public enum NoteType {
    /** Something happened on the way, and no verdict rests on it. */
    INCIDENT(false),
    /** The verdict does not speak of something. */
    NOT_COVERED(false),
    /** The cluster has provided something that a job needs. */
    PROVIDED(false),
    /** The agents did not find each other again until Nonet made them join. */
    NEEDED_HELP(true),
    /** A job or an agent ran without a setting of its file. */
    SETTING_LEFT_OUT(true),
    /** The outcome rests on behaviour that current versions have lost, and the user has named no version. */
    VERSION_NOT_NAMED(true),
    /** A job has used an access to Consul that the user's files do not give it. */
    ACCESS_ADDED(true),
    /** A job's file is a template that was not rendered. */
    NOT_RENDERED(true),
    /** A service has given no good answer to any request. */
    UNANSWERED_SERVICE(true);

    private final boolean isGap;

    NoteType(boolean isGap) {
        this.isGap = isGap;
    }

    /** Returns the type with this id. Any other warning is an incident. */
    public static NoteType of(String id) {
        return Stream.of(values())
                .filter(type -> type.id().equals(id))
                .findFirst()
                .orElse(INCIDENT);
    }

    /** Returns the name in run files, such as {@code needed-help}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it means that something was not shown. A run with such a gap does not pass. */
    public boolean isGap() {
        return isGap;
    }

    public Finding note(String text) {
        return new Finding(id(), Finding.NOTE, text, Optional.empty());
    }
}

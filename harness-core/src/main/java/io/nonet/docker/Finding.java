package io.nonet.docker;

/**
 * The result of checking something that a cluster needs from the container engine or its host.
 *
 * @param subject what was checked, such as {@code kernel}
 * @param found what was found, or what is wrong
 * @param remedy what to do about a problem; may be empty
 */
public record Finding(String subject, Kind kind, String found, String remedy) {
    public enum Kind {
        OK,
        /** Worth knowing, but no reason to refuse a launch; for example, this process cannot check it. */
        NOTE,
        PROBLEM
    }

    public static Finding ok(String subject, String found) {
        return new Finding(subject, Kind.OK, found, "");
    }

    public static Finding note(String subject, String found) {
        return new Finding(subject, Kind.NOTE, found, "");
    }

    public static Finding problem(String subject, String problem, String remedy) {
        return new Finding(subject, Kind.PROBLEM, problem, remedy);
    }

    /** What was found, and in a second line what to do about it. */
    public String text() {
        return remedy.isEmpty() ? found : found + "\n  What to do: " + remedy;
    }
}

package io.nonet.cli.internal.selftest;

import java.time.Duration;
import java.util.Locale;

/**
 * The result of one check of {@code nonet selftest}.
 *
 * @param id its area and name, such as {@code fault/kill}
 * @param detail what was seen, or what went wrong
 */
record Result(String id, Status status, String detail, Duration took) {
    enum Status {
        WORKS,
        FAILS,
        /** The program or the host does not behave as Nonet expects of it. */
        DIFFERS,
        NOT_TRIED;

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    boolean isProblem() {
        return status == Status.FAILS || status == Status.DIFFERS;
    }
}

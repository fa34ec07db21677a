package io.nonet.digitalocean.internal;

import java.util.Collection;

/** The user chose a region that is not available, or a size that is not available there; the message lists those that are. */
public final class UnavailableChoiceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnavailableChoiceException(String option, Collection<String> available, String found) {
        super(option + ": expected one of " + String.join(", ", available) + ", found '" + found + "'");
    }
}

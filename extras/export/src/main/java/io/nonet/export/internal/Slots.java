package io.nonet.export.internal;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills the slots of a template, such as {@code @NAME@}. */
final class Slots {
    private static final Pattern SLOT = Pattern.compile("@([A-Z]+)@");

    private Slots() {}

    /** Fills the slots in one pass, so that a slot's name in the user's text stays text. */
    static String fill(String template, Map<String, String> slots) {
        return SLOT.matcher(template)
                .replaceAll(slot -> Matcher.quoteReplacement(requireNonNull(slots.get(slot.group(1)))));
    }
}

package io.nonet.topology.settings.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.support.internal.MessageText;
import java.util.Collection;
import java.util.List;

/**
 * Why a {@link MissingValue} is missing: a variable has no value, or Nonet cannot compute a construct of the template's language. It travels
 * in the placeholder's name, so it reaches each setting that depends on it. A part that is not known is empty.
 *
 * @param variable the one that the value comes from
 * @param construct such as {@code the filter ipaddr}. It has names, and never a value, which may be secret
 * @param place the file and the line of the construct
 * @param replacement a variable whose value has the construct, so that the user gets past it by giving that variable
 */
public record MissingReason(String variable, String construct, String place, String replacement) {
    /** These letters stand for the bytes of all parts but the variable, so that a placeholder stays one word. */
    static final String LETTERS = "\\uA000-\\uA0FF";

    private static final char FIRST_LETTER = '\uA000';

    /** Reads the name of a placeholder. */
    public static MissingReason of(String name) {
        int start = 0;
        while (start < name.length() && name.charAt(start) < FIRST_LETTER) {
            start++;
        }
        byte[] bytes = new byte[name.length() - start];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (name.charAt(start + i) - FIRST_LETTER);
        }
        String[] parts = (new String(bytes, UTF_8) + "\n\n").split("\n", -1);
        return new MissingReason(name.substring(0, start), parts[0], parts[1], parts[2]);
    }

    /** Returns those that no value gets past, if there are any, since it is useless to give the others then. Else it returns all. */
    public static List<MissingReason> decisive(Collection<String> names) {
        List<MissingReason> all = names.stream().sorted().map(MissingReason::of).toList();
        List<MissingReason> hopeless =
                all.stream().filter(reason -> reason.remedy().isEmpty()).toList();
        return hopeless.isEmpty() ? all : hopeless;
    }

    /** The name of its placeholder. */
    public String name() {
        StringBuilder name = new StringBuilder(variable);
        if (!construct.isEmpty()) {
            for (byte next : String.join("\n", construct, place, replacement).getBytes(UTF_8)) {
                name.append((char) (FIRST_LETTER + Byte.toUnsignedInt(next)));
            }
        }
        return name.toString();
    }

    /** The variable that the user can give to fill the placeholder; empty if none would. */
    public String remedy() {
        return construct.isEmpty() ? variable : replacement;
    }

    /** Blames a construct, unless there is another reason already. */
    public MissingReason orBecauseOf(String other) {
        return variable.isEmpty() && construct.isEmpty() ? through(other) : this;
    }

    /** The reason after the value has gone into a construct that Nonet cannot compute for any value. */
    public MissingReason through(String other) {
        return !construct.isEmpty() && replacement.isEmpty()
                ? this
                : new MissingReason(variable, MessageText.printable(other), "", "");
    }

    /** Gives the construct a place, unless it has one. */
    public MissingReason at(String other) {
        return place.isEmpty()
                ? new MissingReason(variable, construct, MessageText.printable(other), replacement)
                : this;
    }

    /** The same construct as the value of another variable. */
    public MissingReason asValueOf(String other) {
        return new MissingReason(other, construct, place, other);
    }

    /** The reason for a part of the value, which has a longer name. */
    public MissingReason ofPart(String longer) {
        return new MissingReason(longer, construct, place, replacement.equals(variable) ? longer : replacement);
    }

    /** The reason within the value of a variable, which the user can give if nothing else helps. */
    public MissingReason within(String other) {
        return remedy().isEmpty() && !other.equals(variable)
                ? new MissingReason(variable, construct, place, other)
                : this;
    }
}

package io.nonet.topology.settings.internal;

import java.util.List;
import java.util.Locale;

/**
 * One key of an agent's configuration, with its value.
 *
 * @param path the blocks around it with their labels, and its own name
 * @param values one, or those of a list; may be secret, so nothing prints them
 */
public record AgentSetting(List<String> path, Form form, List<String> values, String file, int line) {
    /** How a value is written. */
    public enum Form {
        TEXT,
        /** A number, true or false. */
        LITERAL,
        LIST,
        /** It has no values. The keys in it are settings of their own. */
        BLOCK
    }

    public AgentSetting {
        path = List.copyOf(path);
        values = List.copyOf(values);
    }

    /** One that is in no file. */
    public static AgentSetting of(String key, Form form, String... values) {
        return new AgentSetting(parts(key), form, List.of(values), "", 0);
    }

    public static List<String> parts(String key) {
        return List.of(key.split("\\.", -1));
    }

    /** Returns a text such as {@code ports.http}. Agents ignore the case of keys. */
    public String key() {
        return String.join(".", path).toLowerCase(Locale.ROOT);
    }

    /** Whether it is this key, or in its block. */
    public boolean isWithin(String key) {
        return (key() + ".").startsWith(key + ".");
    }

    public String text() {
        return String.join(",", values);
    }

    public boolean isOn() {
        return text().matches("(?i)true|t|1");
    }

    public String place() {
        return file + ":" + line;
    }

    public AgentSetting with(Form other, List<String> others) {
        return new AgentSetting(path, other, others, file, line);
    }

    public AgentSetting at(List<String> other) {
        return new AgentSetting(other, form, values, file, line);
    }

    @Override
    public String toString() {
        return key() + " in " + place();
    }
}

package io.nonet.jobs.internal.model;

import io.nonet.topology.ClientSettings;
import io.nonet.topology.names.internal.LinuxCapabilities;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The privileged mode and the extra Linux capabilities that a job's tasks ask for.
 *
 * @param capabilities as Nomad writes them, such as {@code net_admin}
 */
public record Privileges(boolean privileged, List<String> capabilities) {
    static Privileges of(Block settings) {
        return new Privileges(
                settings.isTrue("privileged"),
                settings.texts("cap_add").stream()
                        .map(Privileges::capability)
                        .filter(name -> !LinuxCapabilities.USUAL.contains(name))
                        .distinct()
                        .toList());
    }

    /** Says why a task with these privileges does not run without the user's consent, in words that follow the task's name. */
    public String lackConsent() {
        return "asks for " + this + ", which reaches this host's kernel. Allow it with --allow-privileged";
    }

    /** A name as Nomad writes it. */
    public static String capability(String name) {
        return name.toLowerCase(Locale.ROOT).replaceFirst("^cap_", "");
    }

    public boolean areNone() {
        return !privileged && capabilities.isEmpty();
    }

    public boolean areAllowedBy(ClientSettings client) {
        return (client.privileged() || !privileged)
                && (client.capabilities().contains(LinuxCapabilities.ALL)
                        || client.capabilities().containsAll(capabilities));
    }

    /** Returns a text such as {@code privileged, net_admin}. */
    @Override
    public String toString() {
        return Stream.concat(Stream.of("privileged").filter(any -> privileged), capabilities.stream())
                .collect(Collectors.joining(", "));
    }
}

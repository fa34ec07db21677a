package io.nonet.jobs.internal.model;

import io.nonet.topology.ClientSettings;
import io.nonet.topology.internal.LinuxCapabilities;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What tasks ask for beyond Nomad's usual rights.
 *
 * @param capabilities as Nomad writes them, such as {@code net_admin}
 */
public record Privileges(boolean privileged, List<String> capabilities) {
    static Privileges of(Block settings) {
        return new Privileges(
                settings.isTrue("privileged"),
                settings.texts("cap_add").stream()
                        .map(name -> name.toLowerCase(Locale.ROOT).replaceFirst("^cap_", ""))
                        .filter(name -> !LinuxCapabilities.USUAL.contains(name))
                        .distinct()
                        .toList());
    }

    public boolean areNone() {
        return !privileged && capabilities.isEmpty();
    }

    public boolean areAllowedBy(ClientSettings client) {
        return (client.privileged() || !privileged)
                && (client.capabilities().contains(LinuxCapabilities.ALL)
                        || client.capabilities().containsAll(capabilities));
    }

    /** Such as {@code privileged, net_admin}. */
    @Override
    public String toString() {
        return Stream.concat(Stream.of("privileged").filter(any -> privileged), capabilities.stream())
                .collect(Collectors.joining(", "));
    }
}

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
                        .map(Privileges::capability)
                        .filter(name -> !LinuxCapabilities.USUAL.contains(name))
                        .distinct()
                        .toList());
    }

    /** Why each task of a job that asks for some does not run without the user's consent. */
    public static List<Obstacle> askedBy(JobModel job) {
        return job.tasks().stream()
                .filter(task -> !task.settings().get().privileges().areNone())
                .map(task -> task.settings()
                        .get()
                        .origin()
                        .obstacle("task " + task.name() + " "
                                + task.settings().get().privileges().lackConsent()))
                .toList();
    }

    /** The same for these, in words that follow a task's name. */
    public String lackConsent() {
        return "asks for " + this + ", which reaches this computer's kernel. Allow it with --allow-privileged";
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

    /** Such as {@code privileged, net_admin}. */
    @Override
    public String toString() {
        return Stream.concat(Stream.of("privileged").filter(any -> privileged), capabilities.stream())
                .collect(Collectors.joining(", "));
    }
}

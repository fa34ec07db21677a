package io.nonet.trial.internal.change;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.GoDuration;
import io.nonet.cluster.Cluster;
import io.nonet.topology.Agent;
import io.nonet.trial.internal.rollout.AgentDifference;
import java.util.Locale;
import java.util.Optional;

/**
 * A changed setting that Nomad's or Consul's servers read only when a new cluster starts. {@code nonet rehearse} reports that it has no
 * effect. From then on it is part of their state, which only a command changes.
 */
public record StoredSetting(Cluster cluster, AgentDifference change) {
    private static final String SCHEDULER = "server.default_scheduler_config.";

    public static Optional<StoredSetting> of(Cluster cluster, AgentDifference change) {
        boolean isStored = change.isRehearsed()
                && (change.key().startsWith(SCHEDULER) || change.key().startsWith("autopilot."));
        return isStored ? Optional.of(new StoredSetting(cluster, change)) : Optional.empty();
    }

    /** Words if the cluster lacks the new value. It tries the command that they advise, and takes that back. */
    public Optional<String> whyIdle() {
        String wanted = change.value().replace("\"", "");
        String found = current();
        if (!wanted.isEmpty() && isSame(found, wanted)) {
            return Optional.empty();
        }
        String words = change.words() + " has no effect: only a new cluster reads "
                + (isOfScheduler() ? "default_scheduler_config" : "autopilot") + ", and this one keeps " + found + ".";
        if (wanted.isEmpty()) {
            return Optional.of(words);
        }
        boolean works = run(wanted) && isSame(current(), wanted);
        boolean unusedUndone = run(found);
        return Optional.of(words + (works ? " This command sets it, as Nonet has seen: " + command(wanted) : ""));
    }

    private boolean isOfScheduler() {
        return change.key().startsWith(SCHEDULER);
    }

    private String name() {
        return change.key().substring(change.key().lastIndexOf('.') + 1);
    }

    private String current() {
        JsonNode stored = (change.agent() == Agent.CONSUL
                        ? cluster.consul().api()
                        : cluster.nomad().api())
                .get(isOfScheduler() ? "/v1/operator/scheduler/configuration" : "/v1/operator/autopilot/configuration")
                .send()
                .json();
        return find(stored).orElse("its value");
    }

    private Optional<String> find(JsonNode object) {
        return object.properties().stream()
                .flatMap(field -> field.getKey().toLowerCase(Locale.ROOT).equals(name().replace("_", ""))
                        ? Optional.of(field.getValue().asText()).stream()
                        : find(field.getValue()).stream())
                .findFirst();
    }

    private static boolean isSame(String found, String wanted) {
        boolean areTimes = (found + " " + wanted).matches("\\d[\\w.]*[smh] \\d[\\w.]*[smh]");
        return areTimes ? GoDuration.parse(found).equals(GoDuration.parse(wanted)) : found.equals(wanted);
    }

    private String command(String value) {
        String option = name().replaceFirst("(\\w+_scheduler)_enabled", "preempt_$1")
                .replace("_enabled", "")
                .replace('_', '-');
        return change.agent().label() + " operator " + (isOfScheduler() ? "scheduler" : "autopilot") + " set-config -"
                + option + "=" + value;
    }

    private boolean run(String value) {
        return value.matches("[\\w.]+")
                && cluster.shell(cluster.topology()
                                .nodes(change.agent().servers())
                                .get(0))
                        .attempt(command(value))
                        .succeeded();
    }
}

package io.nonet.cli.launch;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.HumanText;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.DropletProvisioner;
import io.nonet.digitalocean.RunId;
import io.nonet.digitalocean.RunResources;
import io.nonet.digitalocean.api.DigitalOceanException;
import io.nonet.pipeline.internal.host.InterruptHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** Removes runs on DigitalOcean, for {@code nonet down} and {@code nonet sweep}. */
record CloudRemoval(CliContext context) {
    void down(RunId run) {
        int removed = remove(run, Optional.empty());
        String outcome = removed == 0
                ? "Run " + run + " has no resources on DigitalOcean; nothing to remove."
                : "Removed run " + run + " (" + HumanText.count(removed, "resource") + "); nothing is left.";
        context.terminal().print(outcome);
    }

    /** Removes all resources of a run; returns their number. If interrupted, prints what is left as last seen. */
    private int remove(RunId run, Optional<RunResources> lastSeen) {
        AtomicReference<Optional<RunResources>> last = new AtomicReference<>(lastSeen);
        int removed;
        try (InterruptHandler handler = new InterruptHandler(
                signal -> context.terminal().say(interrupted(run, requireNonNull(last.get()))))) {
            removed = context.droplets().account().down(run, seen -> last.set(Optional.of(seen)));
            handler.blockIfEnding();
        }
        context.droplets().forget(run);
        return removed;
    }

    /** The message after an interrupted removal. */
    static String interrupted(RunId run, Optional<RunResources> last) {
        return "nonet: interrupted; remaining resources of run " + run + " cost money until they are removed"
                + last.map(seen -> ". At the last check there were: " + seen)
                        .orElse("")
                + ". Remove them: nonet down --on digitalocean --run " + run;
    }

    /**
     * Removes the run of a cluster: the one that was launched from this folder, else the only one with the cluster's name.
     *
     * @throws EnvironmentUnusableException if there are several
     */
    void down(String cluster) {
        DropletProvisioner droplets = context.droplets();
        List<RunId> runs = droplets.run(cluster).map(List::of).orElseGet(() -> droplets.account().runs().stream()
                .map(RunResources::run)
                .filter(run -> run.cluster().equals(cluster))
                .toList());
        if (runs.size() > 1) {
            throw new EnvironmentUnusableException(
                    "Cluster " + cluster + " has several runs on DigitalOcean: "
                            + runs.stream().map(RunId::toString).collect(Collectors.joining(", ")) + ".",
                    "Choose one: nonet down --on digitalocean --run ID.");
        }
        if (runs.isEmpty()) {
            context.terminal().print("There is no cluster " + cluster + " on DigitalOcean; nothing to remove.");
        } else {
            down(runs.get(0));
        }
    }

    /**
     * Removes old runs.
     *
     * @param olderThan removes runs that were launched at least this long ago; empty for runs that have expired
     * @param cluster removes only runs of this cluster; empty for runs of any
     */
    void sweep(Optional<Duration> olderThan, Optional<String> cluster, boolean dryRun) {
        List<RunResources> runs = context.droplets().account().overdue(olderThan).stream()
                .filter(found -> cluster.map(found.run().cluster()::equals).orElse(true))
                .toList();
        Map<RunId, String> reasons = new LinkedHashMap<>();
        context.droplets().abandoned().stream()
                .filter(run -> cluster.map(run.cluster()::equals).orElse(true))
                .forEach(run -> reasons.put(run, "whose command has ended"));
        runs.forEach(found -> reasons.put(found.run(), age(found) + ": " + found));
        List<String> failures = new ArrayList<>();
        for (RunId run : reasons.keySet()) {
            context.terminal()
                    .print((dryRun ? "Would remove run " : "Removing run ") + run + ", " + reasons.get(run) + ".");
            if (!dryRun) {
                // If one run cannot be removed, still remove the others: they cost money.
                try {
                    remove(
                            run,
                            runs.stream()
                                    .filter(found -> found.run().equals(run))
                                    .findFirst());
                } catch (DigitalOceanException | EnvironmentUnusableException e) {
                    failures.add(run + ": " + e.getMessage());
                }
            }
        }
        if (!failures.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Some runs could not be removed and still cost money: " + String.join("; ", failures),
                    "Run nonet sweep again, or remove one run: nonet down --on digitalocean --run ID.");
        }
        if (reasons.isEmpty()) {
            context.terminal().say("There is nothing to sweep on DigitalOcean.");
        }
    }

    private String age(RunResources found) {
        Instant now = context.clock().instant();
        return "launched " + HumanText.duration(Duration.between(found.run().started(), now)) + " ago"
                + found.expires()
                        .map(end -> ", " + HumanText.expiry(end, now))
                        .orElse("");
    }
}

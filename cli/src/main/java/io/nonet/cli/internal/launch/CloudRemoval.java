package io.nonet.cli.internal.launch;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.DropletProvisioner;
import io.nonet.digitalocean.internal.RunId;
import io.nonet.digitalocean.internal.RunResources;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.pipeline.internal.host.InterruptHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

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
        try (InterruptHandler handler =
                new InterruptHandler(signal -> context.terminal().say(interrupted(run, requireNonNull(last.get()))))) {
            removed = context.droplets().account().down(run, seen -> last.set(Optional.of(seen)));
            handler.blockIfEnding();
        }
        context.droplets().forget(run);
        return removed;
    }

    /** The message after an interrupted removal. */
    static String interrupted(RunId run, Optional<RunResources> last) {
        return "nonet: interrupted; remaining resources of run " + run + " cost money until they are removed"
                + last.map(seen -> ". At the last check there were: " + seen).orElse("")
                + ". Remove them: nonet down --on digitalocean --run " + run;
    }

    /** Removes the run of a cluster that was launched from this folder. Only names other runs with the cluster's name. */
    void down(String cluster) {
        DropletProvisioner droplets = context.droplets();
        List<RunId> own = droplets.run(cluster)
                .map(List::of)
                .orElseGet(() -> droplets.ownRuns().stream()
                        .filter(run -> run.cluster().equals(cluster))
                        .toList());
        if (!own.isEmpty()) {
            own.forEach(this::down);
            return;
        }
        List<RunResources> others = droplets.account().runs().stream()
                .filter(found -> found.run().cluster().equals(cluster))
                .toList();
        context.terminal()
                .print("There is no cluster " + cluster
                        + " on DigitalOcean that was launched from this folder; nothing was removed.");
        others.forEach(this::sayLeft);
    }

    private void sayLeft(RunResources other) {
        context.terminal()
                .print("Run " + other.run() + " (" + age(other) + ") stays, since it was not launched from this folder."
                        + " If it is yours, remove it: nonet down --on digitalocean --run " + other.run());
    }

    /**
     * Removes this folder's runs that should have ended, and anybody's that have expired: whoever launched those was told that they end
     * then.
     *
     * @param olderThan instead selects the runs that were launched at least this long ago. Of those from other folders, it still removes
     *     only the expired ones.
     * @param cluster removes only runs of this cluster; empty for runs of any
     */
    void sweep(Optional<Duration> olderThan, Optional<String> cluster, boolean dryRun) {
        Instant now = context.clock().instant();
        List<RunId> own = context.droplets().ownRuns();
        Map<RunId, String> due = context.droplets().dueRuns(now);
        List<RunResources> runs = new ArrayList<>();
        for (RunResources found : context.droplets().account().runs()) {
            RunId run = found.run();
            boolean isSelected = due.containsKey(run)
                    || olderThan.map(age -> found.isOlderThan(age, now)).orElse(found.hasExpired(now));
            if (!isSelected || !cluster.orElse(run.cluster()).equals(run.cluster())) {
                continue;
            }
            if (own.contains(run) || found.hasExpired(now)) {
                runs.add(found);
            } else {
                sayLeft(found);
            }
        }
        List<String> failures = new ArrayList<>();
        for (RunResources found : runs) {
            RunId run = found.run();
            String why = due.containsKey(run) ? "since " + due.get(run) : age(found);
            context.terminal()
                    .print((dryRun ? "Would remove run " : "Removing run ") + run + ", " + why + ": " + found + ".");
            if (!dryRun) {
                // If one run cannot be removed, still remove the others: they cost money.
                try {
                    remove(run, Optional.of(found));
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
        if (runs.isEmpty()) {
            context.terminal().say("There is nothing to sweep on DigitalOcean.");
        }
    }

    private String age(RunResources found) {
        Instant now = context.clock().instant();
        return "launched " + HumanText.duration(Duration.between(found.run().started(), now)) + " ago"
                + found.expires().map(end -> ", " + HumanText.expiry(end, now)).orElse("");
    }
}

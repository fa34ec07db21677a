package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.DropletProvisioner;
import io.nonet.digitalocean.internal.RunId;
import io.nonet.digitalocean.internal.RunResources;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.support.internal.MessageText;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Removes runs on DigitalOcean, for {@code nonet down} and {@code nonet sweep}. */
record CloudRemoval(CliContext context) {
    void down(RunId run) {
        int removed = remove(run);
        String outcome = removed == 0
                ? "Run " + run + " has no resources on DigitalOcean; nothing to remove."
                : "Removed run " + run + " (" + MessageText.count(removed, "resource") + "); nothing is left.";
        context.terminal().print(outcome);
    }

    /** Removes all resources of a run; returns their number. */
    private int remove(RunId run) {
        int removed = tellingOfInterrupt(
                List.of(run), progress -> context.droplets().account().down(run, progress));
        context.droplets().forget(run);
        return removed;
    }

    /** Deletes the droplets of all these runs before anything that is free. Returns the failure of each run that has some left. */
    private Map<RunId, RuntimeException> removeDroplets(List<RunId> runs) {
        return new LinkedHashMap<>(tellingOfInterrupt(
                runs, progress -> context.droplets().account().removeDroplets(runs, progress)));
    }

    /** Runs a removal, which reports the droplets that are left. If interrupted, prints them as last seen. */
    private <T> T tellingOfInterrupt(List<RunId> runs, Function<Consumer<RunResources>, T> removal) {
        Map<RunId, RunResources> last = new ConcurrentHashMap<>();
        try (InterruptHandler handler = new InterruptHandler(_ ->
                runs.forEach(run -> context.terminal().say(interrupted(run, Optional.ofNullable(last.get(run))))))) {
            T result = removal.apply(seen -> last.put(seen.run(), seen));
            handler.blockIfEnding();
            return result;
        }
    }

    /** The message after an interrupted removal. */
    static String interrupted(RunId run, Optional<RunResources> last) {
        String remedy = ". Remove them: nonet down --on digitalocean --run " + run;
        if (last.isPresent() && last.get().droplets().isEmpty()) {
            return "nonet: interrupted; run " + run + " has no droplets any more, but may have free resources" + remedy;
        }
        return "nonet: interrupted; remaining resources of run " + run + " cost money until they are removed"
                + last.map(seen -> ". At the last check there were: " + seen).orElse("")
                + remedy;
    }

    /** Does something with each run that has not failed yet, and notes its failure. */
    private static void tryEach(List<RunId> runs, Map<RunId, RuntimeException> failures, Consumer<RunId> removal) {
        for (RunId run : runs) {
            try {
                if (!failures.containsKey(run)) {
                    removal.accept(run);
                }
            } catch (DigitalOceanException | EnvironmentUnusableException e) {
                failures.put(run, e);
            }
        }
    }

    private static void requireNone(Map<RunId, RuntimeException> failures) {
        if (!failures.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Some runs could not be removed:\n"
                            + failures.values().stream()
                                    .map(Throwable::getMessage)
                                    .collect(Collectors.joining("\n")),
                    "Run this command again.");
        }
    }

    /** Removes the run of a cluster that was launched from this folder. Only names other runs with the cluster's name. */
    void down(String cluster) {
        DropletProvisioner droplets = context.droplets();
        List<RunId> own = droplets.run(cluster)
                .map(List::of)
                .orElseGet(() -> droplets.ownRuns().stream()
                        .filter(run -> run.cluster().equals(cluster))
                        .toList());
        if (own.size() == 1) {
            down(own.getFirst());
            return;
        }
        if (!own.isEmpty()) {
            Map<RunId, RuntimeException> failures = removeDroplets(own);
            tryEach(own, failures, this::down);
            requireNone(failures);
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
        Predicate<RunResources> isSelected = found -> cluster.orElse(found.run().cluster())
                        .equals(found.run().cluster())
                && (due.containsKey(found.run())
                        || olderThan.map(age -> found.isOlderThan(age, now)).orElse(found.hasExpired(now)));
        Predicate<RunResources> mayGo = found -> own.contains(found.run()) || found.hasExpired(now);
        Map<RunId, RuntimeException> failures = new LinkedHashMap<>();
        if (!dryRun) {
            List<RunResources> paid = context.droplets().account().runsWithDroplets().stream()
                    // If somebody has deleted the tag with the expiry, only the names of the free resources tell it.
                    .filter(found -> found.expires().isPresent() || due.containsKey(found.run()))
                    .filter(isSelected.and(mayGo))
                    .toList();
            paid.forEach(found -> announce("Deleting the droplets of run ", found, due));
            List<RunId> runs = paid.stream().map(RunResources::run).toList();
            failures.putAll(removeDroplets(runs));
            tryEach(runs, failures, run -> context.terminal().print("Run " + run + " has no droplets any more."));
        }
        Map<RunId, RunResources> rest = new LinkedHashMap<>();
        try {
            for (RunResources found : context.droplets().account().runs()) {
                if (isSelected.and(mayGo).test(found)) {
                    rest.put(found.run(), found);
                } else if (isSelected.test(found)) {
                    sayLeft(found);
                }
            }
        } catch (DigitalOceanException e) {
            requireNone(failures);
            throw e;
        }
        rest.values().stream()
                .filter(found -> !failures.containsKey(found.run()))
                .forEach(found -> announce(dryRun ? "Would remove run " : "Removing run ", found, due));
        if (!dryRun) {
            tryEach(List.copyOf(rest.keySet()), failures, this::remove);
        }
        requireNone(failures);
        if (rest.isEmpty()) {
            context.terminal().say("There is nothing to sweep on DigitalOcean.");
        }
    }

    private void announce(String action, RunResources found, Map<RunId, String> due) {
        RunId run = found.run();
        String why = due.containsKey(run) ? "since " + due.get(run) : age(found);
        context.terminal().print(action + run + ", " + why + ": " + found + ".");
    }

    private String age(RunResources found) {
        Instant now = context.clock().instant();
        return "launched " + MessageText.duration(Duration.between(found.run().started(), now)) + " ago"
                + found.expires().map(end -> ", " + HumanText.expiry(end, now)).orElse("");
    }
}

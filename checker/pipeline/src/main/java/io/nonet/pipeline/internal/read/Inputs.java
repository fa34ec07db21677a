package io.nonet.pipeline.internal.read;

import io.nonet.jobs.internal.mistakes.References;
import io.nonet.jobs.internal.mistakes.Typos;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.standin.PlaceholderTexts;
import io.nonet.jobs.internal.vault.JobSecrets;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.Substitutes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The inputs of one kind that a job asks for, such as Consul keys, and those of them that nobody provides.
 *
 * @param lacking those of them that it runs without, or that Nonet has made up
 */
record Inputs(List<String> asked, List<String> lacking) {
    /** One for each kind, always in the same order. */
    static List<Inputs> of(AdaptedJob job) {
        AdaptedJob withNothing = new AdaptedJob(
                job.file().withNeeds(JobNeeds.NONE),
                job.spec(),
                Substitutes.NONE,
                List.of(),
                job.model(),
                job.spec(),
                List.of());
        Map<String, Boolean> ports = new TreeMap<>();
        new References(job.spec(), "")
                .portVariables()
                .forEach((name, exists) -> ports.put("the port of " + name, exists));
        return List.of(
                madeUp(
                        job,
                        HclOutline.variables(job.file().hcl()).stream()
                                .map(PlaceholderTexts::variable)
                                .toList()),
                madeUp(job, withNothing.missingData()),
                madeUp(
                        job,
                        job.model().tasks().stream()
                                .map(PlaceholderTexts::image)
                                .toList()),
                madeUp(job, new JobSecrets(job.spec(), Map.of()).missing()),
                new Inputs(
                        List.copyOf(ports.keySet()),
                        ports.entrySet().stream()
                                .filter(port -> !port.getValue())
                                .map(Map.Entry::getKey)
                                .toList()));
    }

    private static Inputs madeUp(AdaptedJob job, List<String> asked) {
        return new Inputs(
                asked,
                asked.stream()
                        .filter(one -> job.substitutes().madeUp().contains(GivenValues.hide(job.file(), one)))
                        .toList());
    }

    /** Returns a copy for a job that gets these inputs in a way that Nonet does not take. */
    Inputs with(List<String> given) {
        return new Inputs(
                asked, lacking.stream().filter(one -> !given.contains(one)).toList());
    }

    /** What it lacks by a change: it had that thing, or had one that it no longer asks for, or the name is a slip. A new need is none of that. */
    List<String> lostSince(Inputs old) {
        List<String> lost = new ArrayList<>();
        for (String thing :
                lacking.stream().filter(one -> !old.lacking.contains(one)).toList()) {
            if (old.asked.contains(thing)) {
                lost.add("it lacks " + thing + ", which it had before");
            } else {
                old.asked.stream()
                        .filter(former -> replaces(thing, former, !old.lacking.contains(former)))
                        .findFirst()
                        .ifPresent(
                                former -> lost.add("it lacks " + thing + ", and before it asked for " + name(former)));
            }
        }
        return lost;
    }

    private boolean replaces(String thing, String former, boolean wasThere) {
        boolean isDropped = !asked.contains(former);
        return Typos.isSlip(name(thing), name(former)) ? isDropped || wasThere : isDropped && wasThere;
    }

    /** Returns an input's name without the option that gives it. */
    private static String name(String thing) {
        return thing.replaceFirst(" \\(--.*", "");
    }
}

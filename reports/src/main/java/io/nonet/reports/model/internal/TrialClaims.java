package io.nonet.reports.model.internal;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Claim;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Summarizes what a whole trial ({@code nonet try}) has verified about its jobs: that they answer, keep their data, and do their work. */
public final class TrialClaims {
    private static final List<String> WORST_FIRST = List.of(Claim.FAILED, Claim.NOT_SHOWN, Claim.SHOWN);
    private static final List<String> IDS = List.of(Claim.ANSWERS, Claim.CONNECTS, Claim.KEEPS_DATA, Claim.DOES_WORK);

    private TrialClaims() {}

    /** Each claim in its worst state. Its evidence is that of each job with that state, from the disturbance with the longest silence. */
    public static List<Claim> of(List<JobTried> tried) {
        List<JobTried> gravestFirst = tried.stream()
                .sorted(Comparator.comparing(
                                (JobTried one) -> one.longestSilence().orElse(Duration.ZERO))
                        .reversed())
                .toList();
        return IDS.stream().flatMap(id -> worst(id, gravestFirst).stream()).toList();
    }

    private static Optional<Claim> worst(String id, List<JobTried> tried) {
        for (String state : WORST_FIRST) {
            Map<String, String> byJob = new TreeMap<>();
            tried.stream()
                    .flatMap(one -> one.details().stream())
                    .forEach(details -> details.claims().stream()
                            .filter(claim ->
                                    claim.id().equals(id) && claim.state().equals(state))
                            .forEach(claim -> byJob.putIfAbsent(details.job(), claim.evidence())));
            if (!byJob.isEmpty()) {
                return Optional.of(
                        new Claim(id, state, byJob.values().stream().distinct().collect(Collectors.joining(" "))));
            }
        }
        return Optional.empty();
    }

    /** Returns a text such as {@code Availability: not verified.} */
    public static String sentence(Claim claim) {
        String subject = switch (claim.id()) {
            case Claim.ANSWERS -> "Availability";
            case Claim.CONNECTS -> "TCP connections";
            // The host's kernel keeps what a node has not synced, so no trial shows what a power cut would
            // leave.
            case Claim.KEEPS_DATA -> "Data after a restart";
            default -> "Work";
        };
        return subject + ": " + claim.state().replace('-', ' ').replace(Claim.SHOWN, "verified") + ".";
    }
}

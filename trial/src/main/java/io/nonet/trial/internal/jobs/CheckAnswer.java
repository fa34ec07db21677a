package io.nonet.trial.internal.jobs;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a failing check of an allocation got last. Only its own agent knows: Consul's servers learn of a new output only with a new status, or
 * after five minutes ({@code check_update_interval}).
 *
 * @param output on one line, and without secrets
 */
record CheckAnswer(String check, String output) {
    private static final int LONGEST = 300;

    /** As Consul words it. */
    private static final Pattern STATUS = Pattern.compile("HTTP \\w+ \\S+: ([45]\\d\\d) ");

    /** Those by which a server, or a proxy in front of it, says "not yet". */
    private static final Set<String> PASSING_STATUSES = Set.of("408", "425", "429", "502", "503", "504");

    /** None if the agent does not answer. */
    static List<CheckAnswer> of(TrialJob job, Allocation allocation) {
        if (!allocation.isRunning()) {
            return List.of();
        }
        try {
            return Stream.concat(inConsul(job, allocation), inNomad(job, allocation))
                    .filter(answer -> !answer.output().isEmpty())
                    .sorted(Comparator.comparing(CheckAnswer::check))
                    .toList();
        } catch (ClientException e) {
            return List.of();
        }
    }

    private static Stream<CheckAnswer> inConsul(TrialJob job, Allocation allocation) {
        Cluster cluster = job.running.cluster();
        List<ServiceBlock> services = job.model.servicesInConsul();
        if (services.isEmpty()) {
            return Stream.empty();
        }
        return cluster
                .consul(cluster.machine(allocation.nodeName()).node())
                .withCallTimeout(Duration.ofSeconds(3))
                .services()
                .checks()
                .values()
                .stream()
                .filter(check -> ServiceBlock.allocationId(check.serviceId()).equals(Optional.of(allocation.id())))
                .filter(check -> !check.isPassing())
                .filter(check -> services.stream()
                        .noneMatch(service -> service.hasId(check.serviceId()) && service.accepts(check)))
                .map(check -> of(job, check.name(), check.output()));
    }

    private static Stream<CheckAnswer> inNomad(TrialJob job, Allocation allocation) {
        if (job.model.servicesInNomad().isEmpty()) {
            return Stream.empty();
        }
        return job.running.nomad().allocations().checks(allocation.id()).stream()
                .filter(result ->
                        result.status().equals("failure") && !result.mode().equals("readiness"))
                .map(result -> of(job, result.check(), result.output()));
    }

    private static CheckAnswer of(TrialJob job, String check, String output) {
        String text = job.running.cluster().timeline().redaction().apply(output);
        return new CheckAnswer(
                check,
                Phrases.shortened(
                        text.replaceAll("\\s+", " ").strip().replaceFirst(" Output:$", ", without a body"), LONGEST));
    }

    /** The status, if a server is up and calls the request or itself wrong. */
    Optional<String> error() {
        Matcher status = STATUS.matcher(output);
        return status.lookingAt() && !PASSING_STATUSES.contains(status.group(1))
                ? Optional.of(status.group(1))
                : Optional.empty();
    }

    /** A line for each, which begins with a line break. */
    static String lines(List<CheckAnswer> answers) {
        return answers.stream()
                .map(answer -> "\nThe last answer to its check " + answer.check() + ": " + answer.output())
                .collect(Collectors.joining());
    }
}

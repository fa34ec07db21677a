package io.nonet.trial.internal.jobs;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.running.SubmittedJob;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.start.CheckAnswer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what the failing checks of an allocation got last. Only its own agent knows: Consul's servers learn of a new output only with a new
 * status, or after five minutes ({@code check_update_interval}).
 */
public final class CheckAnswers {
    private static final int LONGEST = 300;

    /** As Consul words it. */
    private static final Pattern STATUS = Pattern.compile("HTTP \\w+ \\S+: (\\d{3}) ");

    private CheckAnswers() {}

    /** None if the agent does not answer. */
    public static List<CheckAnswer> of(SubmittedJob job, Allocation allocation) {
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

    private static Stream<CheckAnswer> inConsul(SubmittedJob job, Allocation allocation) {
        RunningCluster cluster = job.cluster();
        List<ServiceBlock> services = job.model().servicesInConsul();
        if (services.isEmpty()) {
            return Stream.empty();
        }
        return cluster
                .consul(cluster.machines().of(allocation.nodeName()).node())
                .withCallTimeout(Duration.ofSeconds(3))
                .services()
                .checks()
                .values()
                .stream()
                .filter(check -> ServiceBlock.allocationId(check.serviceId()).equals(Optional.of(allocation.id())))
                .filter(check -> !check.isPassing())
                .filter(check -> services.stream()
                        .noneMatch(service -> service.hasId(check.serviceId()) && service.accepts(check)))
                .map(check -> {
                    Matcher status = STATUS.matcher(check.output());
                    return new CheckAnswer(
                            pointer(
                                    services,
                                    allocation,
                                    service -> service.hasId(check.serviceId())
                                            && !check.serviceId().endsWith(ServiceBlock.SIDECAR)),
                            check.name(),
                            status.lookingAt() ? Integer.parseInt(status.group(1)) : 0,
                            oneLine(job, check.output()));
                });
    }

    private static Stream<CheckAnswer> inNomad(SubmittedJob job, Allocation allocation) {
        if (job.model().servicesInNomad().isEmpty()) {
            return Stream.empty();
        }
        return job.nomad().allocations().checks(allocation.id()).stream()
                .filter(result ->
                        result.status().equals("failure") && !result.mode().equals("readiness"))
                .map(result -> new CheckAnswer(
                        pointer(
                                job.model().servicesInNomad(),
                                allocation,
                                service -> service.mayBeNamed(result.service())),
                        result.check(),
                        result.statusCode(),
                        oneLine(
                                job,
                                (result.statusCode() == 0 ? "" : "HTTP " + result.statusCode() + " Output: ")
                                        + result.output())));
    }

    private static String pointer(List<ServiceBlock> services, Allocation allocation, Predicate<ServiceBlock> isMeant) {
        return services.stream()
                .filter(service -> service.group().equals(allocation.taskGroup())
                        && !service.checks().isEmpty())
                .filter(isMeant)
                .map(service -> service.origin().pointer())
                .findFirst()
                .orElse("");
    }

    private static String oneLine(SubmittedJob job, String output) {
        String text = job.cluster().timeline().redaction().apply(output);
        String withoutTags = text.replaceAll("(?is)<head>.*?</head>|</?[a-z!][^<>]*>", " ");
        return MessageText.shortened(
                MessageText.oneLine(withoutTags).replaceFirst(" Output:$", ", without a body"), LONGEST);
    }

    /** A line for each, which begins with a line break. */
    static String lines(List<CheckAnswer> answers) {
        return answers.stream()
                .map(answer -> "\nThe last response to its check " + answer.check() + ": " + answer.output())
                .collect(Collectors.joining());
    }
}

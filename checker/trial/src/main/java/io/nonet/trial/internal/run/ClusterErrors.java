package io.nonet.trial.internal.run;

import static java.util.Objects.requireNonNullElse;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.ClusterClients;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.InconclusiveException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains the errors of a trial that are the cluster's fault and not the jobs', and which make the result inconclusive. */
final class ClusterErrors {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterErrors.class);

    /** A sentence for each service that the jobs look up and nobody provides. */
    final List<String> missingServices = new ArrayList<>();

    private final Cluster cluster;
    private final ClusterClients clients;
    private final long began;

    ClusterErrors(Cluster cluster, ClusterClients clients) {
        this.cluster = cluster;
        this.clients = clients;
        this.began = cluster.timeline().nanos();
    }

    /** The watches and clients of a trial pass over failed calls. If an answer lacked fields, what they saw proves nothing. */
    void requireCompleteAnswers() {
        clients.incompleteAnswerSince(began).ifPresent(ClientException::throwIfIncompleteAnswer);
    }

    /** The job's own failures are findings. So an exception is the fault of the cluster, of Nonet, or of the user's input. */
    Ending notTheJobsFault(Throwable e) {
        Optional<String> incomplete = clients.incompleteAnswerSince(began).map(FailureWords::reason);
        if (incomplete.isPresent() && !Thread.currentThread().isInterrupted()) {
            // Whatever else went wrong may follow from it.
            return new Ending(
                    Verdict.INCONCLUSIVE, cluster.timeline().redaction().apply(incomplete.get()));
        }
        if (e instanceof JobFileException wrongInput) {
            String reason = cluster.timeline().redaction().apply(FailureWords.reason(e));
            throw reason.equals(FailureWords.reason(e))
                    ? wrongInput
                    : new JobRefusal(JobRefusal.obstacle(wrongInput)
                            .changing(cluster.timeline().redaction()::apply));
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InconclusiveException("interrupted");
        }
        LOG.debug("The trial shows nothing about the job", e);
        Verdict verdict = e instanceof Judged judged && judged.verdict() != Verdict.FAILED
                ? judged.verdict()
                : Verdict.INCONCLUSIVE;
        // The failure of another thread comes wrapped.
        Throwable own = e instanceof IllegalStateException ? requireNonNullElse(e.getCause(), e) : e;
        String reason = withMissingServices(FailureWords.reason(own));
        return verdict == Verdict.INCONCLUSIVE && !missingServices.isEmpty()
                ? new Ending(verdict, reason, FindingType.MISSING_SERVICE)
                : new Ending(verdict, reason);
    }

    String withMissingServices(String reason) {
        return cluster.timeline()
                .redaction()
                .apply(Stream.concat(missingServices.stream(), Stream.of(reason))
                        .collect(Collectors.joining("\n")));
    }
}

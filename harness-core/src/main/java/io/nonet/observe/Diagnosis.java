package io.nonet.observe;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The problems that a trial ({@code nonet try}, which disturbs the user's jobs) has found, worst first. All outputs print this value.
 *
 * @param problems the worst first. Jobs that have survived have none, except {@link Severity#DATA_AT_RISK}
 * @param otherChanges the advice that belongs to no problem, such as that for a job which has survived by luck
 */
public record Diagnosis(List<Problem> problems, List<Advice> otherChanges) {
    public static final Diagnosis NONE = new Diagnosis(List.of(), List.of());

    public Diagnosis {
        problems = List.copyOf(problems);
        otherChanges = List.copyOf(otherChanges);
    }

    public Optional<Problem> worst() {
        return problems.stream().findFirst();
    }

    /** The worst first. */
    public enum Severity {
        DOES_NOT_START,
        LOSES_DATA,
        NEVER_RECOVERS,
        /** A job that wrote nothing would probably lose its data. That is a gap, and no failure. */
        DATA_AT_RISK,
        AVOIDABLE_OUTAGE,
        /** What any single instance has. */
        SINGLE_DOWNTIME,
        /** What any single instance without a {@code check_restart} has. */
        SINGLE_HANG;

        /** Whether it follows from the job's having one instance. */
        public boolean isInherent() {
            return this == SINGLE_DOWNTIME || this == SINGLE_HANG;
        }
    }

    /**
     * One thing that is wrong with a job, however many disturbances have shown it.
     *
     * @param file the name of the job's file
     * @param title the words that follow the job's name, such as {@code drops requests: it runs out of memory}
     * @param evidence at least one, the worst first
     * @param causes each once, the root causes first
     * @param location of its cause, or else of what has failed; empty if that is not known
     * @param changes of the job's file, each once
     * @param remedy what to do if no change of lines is enough, in whole sentences
     */
    public record Problem(
            Severity severity,
            Subject subject,
            String file,
            String title,
            List<Evidence> evidence,
            List<Finding> causes,
            Optional<Location> location,
            List<Advice> changes,
            Optional<String> remedy) {
        public Problem {
            requireNonNull(severity, "severity");
            requireNonNull(subject, "subject");
            requireNonNull(file, "file");
            requireNonNull(title, "title");
            evidence = List.copyOf(evidence);
            causes = List.copyOf(causes);
            requireNonNull(location, "location");
            changes = List.copyOf(changes);
            requireNonNull(remedy, "remedy");
            if (evidence.isEmpty()) {
                throw new IllegalArgumentException("a problem needs evidence");
            }
        }

        /** The finding that shows it best. */
        public Finding finding() {
            return evidence.get(0).findings().get(0);
        }

        /** Returns the disturbances that have shown it, the worst first. */
        public List<String> disturbances() {
            return evidence.stream().map(Evidence::disturbance).distinct().toList();
        }
    }

    /**
     * What one disturbance has shown of a problem.
     *
     * @param disturbance its label, or {@link #START}
     * @param findings at least one, the worst first: failures, or the notes of {@link Severity#DATA_AT_RISK}
     * @param details the causes as they were seen this time, and the notes that help to explain it
     * @param downtime the longest of a single instance; empty if the job has none
     * @param log the path of the file that keeps the task's output; empty if there is none
     */
    public record Evidence(
            String disturbance,
            List<Finding> findings,
            List<Finding> details,
            @JsonProperty("downtimeNanos") Optional<Duration> downtime,
            Optional<String> log) {
        /** Stands for the disturbance if the job has failed before any. */
        public static final String START = "start";

        public Evidence {
            requireNonNull(disturbance, "disturbance");
            findings = List.copyOf(findings);
            details = List.copyOf(details);
            requireNonNull(downtime, "downtime");
            requireNonNull(log, "log");
            if (findings.isEmpty()) {
                throw new IllegalArgumentException("evidence needs a finding");
            }
        }
    }
}

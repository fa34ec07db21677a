package io.nonet.observe;

import static java.util.Objects.requireNonNull;

import java.util.Optional;

/** A job, or one of its groups, tasks or services, with the names of the blocks around it. */
public record Subject(String job, Optional<String> group, Optional<String> task, Optional<String> service) {
    public Subject {
        requireNonNull(job, "job");
        requireNonNull(group, "group");
        requireNonNull(task, "task");
        requireNonNull(service, "service");
    }

    public static Subject ofJob(String job) {
        return new Subject(job, Optional.empty(), Optional.empty(), Optional.empty());
    }
}

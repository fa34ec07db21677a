package io.nonet.scenarios.nomad;

import io.nonet.scenarios.nomad.JobDisturbance.Kind;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ServicePage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What went wrong with a job while it was disturbed.
 *
 * @param services the requests to each service in that time
 * @param outages of the services without requests: the longest time without a healthy instance, if there was one
 * @param replaced whether other allocations run now than before
 * @param leftovers services and processes of ended allocations
 */
record JobProblems(
        JobDisturbance disturbance,
        List<Requests> services,
        Map<String, Duration> outages,
        boolean replaced,
        List<String> leftovers) {
    /** A client waits 3 s for an answer, and then tries another instance. 2 s more are for a busy machine. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(3 + 2);

    /** One message for each problem; empty if the job survived. */
    List<String> messages() {
        List<String> messages = new ArrayList<>();
        for (Requests service : services) {
            String prefix = services.size() > 1 ? "service " + service.page().service() + ": " : "";
            service.problems(disturbance).forEach(problem -> messages.add(prefix + problem));
        }
        forbiddenOutages()
                .forEach((service, time) -> messages.add("service " + service + " had no healthy instance"
                        + (time.isZero() ? " for a moment" : " for at least %.1f s".formatted(time.toMillis() / 1e3))));
        if (disturbance.kind() == Kind.INDIRECT && replaced) {
            messages.add("Nomad replaced allocations although the fault did not affect them");
        }
        messages.addAll(leftovers);
        return messages;
    }

    /** The outages that would have made requests fail more than this disturbance allows. */
    Map<String, Duration> forbiddenOutages() {
        Map<String, Duration> forbidden = new TreeMap<>(outages);
        forbidden.values().removeIf(time -> disturbance.kind() == Kind.CRASH && !isTooLong(time));
        return forbidden;
    }

    /** Whether clients may not go without an answer for this time. */
    static boolean isTooLong(Duration silence) {
        return silence.compareTo(LONGEST_SILENCE) > 0;
    }

    /**
     * The requests to one service.
     *
     * @param silence the longest time without a good answer
     */
    record Requests(ServicePage page, List<Answered> all, Duration silence) {
        List<Answered> failed() {
            return all.stream().filter(Answered::isFailure).toList();
        }

        /** One message for each problem; empty if the service survived. */
        List<String> problems(JobDisturbance disturbance) {
            List<String> messages = new ArrayList<>();
            List<Answered> failed = failed();
            if (disturbance.kind() != Kind.CRASH && !failed.isEmpty()) {
                messages.add(
                        "%d of %d requests failed, the first %s".formatted(failed.size(), all.size(), failed.get(0)));
            }
            if (isTooLong(silence)) {
                messages.add("no client got an answer for %.1f s".formatted(silence.toMillis() / 1e3));
            }
            return messages;
        }
    }
}

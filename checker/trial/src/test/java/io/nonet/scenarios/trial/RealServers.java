package io.nonet.scenarios.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Jobs with real servers, whose images {@code scenarios/test-servers} builds, and what their trials say. */
final class RealServers {
    /** More than any of them needs to come back, so that only data decides. */
    static final Duration ANY_OUTAGE = Duration.ofMinutes(3);

    private RealServers() {}

    /** Builds these images, unless they are up to date. */
    static void build(String... names) throws IOException, InterruptedException {
        Process script = new ProcessBuilder(Stream.concat(
                                Stream.of(
                                        Checkout.path("scenarios/test-servers").toString()),
                                Stream.of(names))
                        .toList())
                .redirectErrorStream(true)
                .start();
        String output = new String(script.getInputStream().readAllBytes(), UTF_8);
        assertThat(script.waitFor()).as(output).isZero();
    }

    static JobFile job(String name) {
        return JobFile.read(Checkout.path("checker/trial/src/test/resources/servers", name + ".nomad"));
    }

    /** One of the cases of {@code dev/bench/verdicts}. */
    static JobFile ofBoard(String name) {
        return JobFile.read(Checkout.path("dev/bench/cases", name + ".nomad"));
    }

    /** The job with other text in one place. */
    static JobFile changed(JobFile job, String old, String text) {
        assertThat(job.hcl()).containsOnlyOnce(old);
        return new JobFile(job.name(), job.hcl().replace(old, text)).withNeeds(job.needs());
    }

    /** The job with the lines of an advice, which are all new, at the beginning of the blocks that they name. */
    static JobFile following(JobFile job, Advice advice) {
        String text = job.hcl();
        int inside = 0;
        Deque<Integer> outer = new ArrayDeque<>();
        for (Iterator<String> lines = advice.lines().lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            int block = line.endsWith("{") ? text.indexOf(line.strip(), inside) : -1;
            if (block >= 0) {
                outer.push(inside);
                inside = block + line.strip().length();
            } else if (line.strip().equals("}")) {
                inside = outer.pop();
            } else {
                StringBuilder added = new StringBuilder("\n" + line);
                String end = line.replaceFirst("\\S.*", "}");
                for (String last = line; line.endsWith("{") && !last.equals(end); added.append("\n" + last)) {
                    last = lines.next();
                }
                text = text.substring(0, inside) + added + text.substring(inside);
            }
        }
        return new JobFile(job.name(), text).withNeeds(job.needs());
    }

    /** A second trial on a cluster, from which it removes the jobs of the first. */
    static Trial again(Cluster cluster, JobFile job) {
        removeJobs(cluster);
        return Trial.of(job);
    }

    static void removeJobs(Cluster cluster) {
        NomadClient nomad = cluster.nomad();
        nomad.jobs().list().forEach(old -> nomad.jobs().stop(old.id(), true));
        Polling.await("the end of the first trial's allocations", Duration.ofMinutes(1))
                .untilAsserted(() -> {
                    nomad.collectGarbage();
                    assertThat(nomad.allocations().list()).isEmpty();
                });
    }

    static Single single(JobTried tried) {
        return tried.details().orElseThrow().singles().get(0);
    }

    static List<String> ids(JobTried tried) {
        return tried.findings().stream().map(Finding::id).toList();
    }

    /** The ids of the failures of all results of a trial. */
    static List<String> failures(TrialResult result) {
        return result.disturbances().stream()
                .flatMap(one -> one.findings().stream())
                .filter(finding -> finding.kind().equals(Finding.FAILURE))
                .map(Finding::id)
                .distinct()
                .toList();
    }

    /** What all results of a trial advise to change. */
    static Set<String> advised(TrialResult result) {
        return allAdvice(result).map(Advice::stanza).collect(Collectors.toSet());
    }

    static Advice advice(TrialResult result, String stanza) {
        assertThat(advised(result)).as(result.reason()).contains(stanza);
        return allAdvice(result)
                .filter(one -> one.stanza().equals(stanza))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Advice> allAdvice(TrialResult result) {
        return result.disturbances().stream().flatMap(one -> one.advice().stream());
    }
}

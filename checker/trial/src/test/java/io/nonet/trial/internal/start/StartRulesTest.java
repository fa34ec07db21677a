package io.nonet.trial.internal.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.health.StartBlocker;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.trial.internal.round.RoundJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Explains saved starts again. Each is a file from the folder {@code start} of a run. */
class StartRulesTest {
    private static final Duration LONG = Duration.ofMinutes(10);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            unmapped    | closed-port   |  6 | 6379                | to = 6379
            unpublished | closed-port   | 18 | 6379                | ports = ["p"]
            wrong-to    | closed-port   |  6 | 8080                | to = 8000
            host-to     | closed-port   |  6 | 7001                | static = 7001
            loopback    | closed-port   | 18 | 127.0.0.1:8000      | 0.0.0.0
            silent      | closed-port   | 18 | cannot reach db     | healthy_deadline
            wrong-path  | failing-check | 12 | HTTP 404            | path
            wrong-tls   | failing-check | 12 | TLS                 | protocol = "http"
            script      | failing-check | 12 | pg_isready -q       | args
            prestart    | task-waits    | 23 | 7002                | sidecar = true
            oom         | out-of-memory | 22 | 32 MB               | memory = 300
            daemon      | task-ended    | 18 | exit code 0         | foreground
            node        | task-ended    | 18 | Cannot find module  | /local
            python      | task-ended    | 18 | 'DATABASE_URL'      |
            postgres    | task-ended    | 18 | POSTGRES_PASSWORD   |
            redis-conf  | task-ended    | 18 | maxmem 3            |
            noexec      | task-ended    | 18 | /opt/app/run        | chroot_env
            perms       | task-ended    | 18 | permission denied   | perms
            spaces      | task-ended    | 18 | "sleep 100"         | args
            tmpl        | task-ended    | 25 | line 1: missing =   |
            """)
    void aStartGetsItsCauseLineAndFix(String name, String id, int line, String seen, @Nullable String fix)
            throws IOException {
        Problem problem = new StartProblems(name, name + ".nomad", false).failed(facts(saved(name)), Optional.empty());
        String fixes = problem.remedy().orElse("")
                + problem.changes().stream().map(Advice::lines).collect(Collectors.joining());

        assertThat(problem.causes().get(0).id()).isEqualTo(id);
        assertThat(problem.causes().get(0).text()).contains(seen);
        assertThat(problem.location().orElseThrow().line()).isEqualTo(line);
        assertThat(fixes).matches(fix == null ? "" : "(?s).*" + Pattern.quote(fix) + ".*");
    }

    @ParameterizedTest
    @CsvSource({
        "unmapped, true",
        "loopback, true",
        "oom, true",
        "python, false",
        "silent, false",
        "wrong-path, false",
        "prestart, false",
        "admin-first, false",
        "needs-db, false",
    })
    void onlyAMismatchOrARepeatedFailureEndsTheWait(String name, boolean isHopeless) throws IOException {
        assertThat(endsWait(facts(working(saved(name), false)), LONG)).isEqualTo(isHopeless);
    }

    private static boolean endsWait(StartFacts facts, Duration lasted) {
        return facts.blocker(false)
                .filter(found -> found.endsWait(lasted, StartBlocker.Limit.USUAL))
                .isPresent();
    }

    @Test
    void anErrorCodeWithinAnotherWordIsNone() throws IOException {
        var group = saved("python").group();
        TaskBlock task = group.block().tasks().get(0);

        assertThat(KnownErrors.remedy(group, task, "ModuleNotFoundError: No module named 'app'"))
                .isEmpty();
        assertThat(KnownErrors.remedy(group, task, "Error: getaddrinfo ENOTFOUND db"))
                .isPresent();
    }

    @Test
    void aMismatchCountsOnlyOnceTheTaskHasSettled() throws IOException {
        StartFacts idle = facts(working(saved("unmapped"), false));
        StartFacts busy = facts(working(saved("unmapped"), true));

        assertThat(endsWait(idle, Duration.ZERO)).isFalse();
        assertThat(idle.blamesTheJob()).isTrue();
        assertThat(endsWait(busy, LONG)).isFalse();
        assertThat(busy.blamesTheJob()).isFalse();
    }

    @Test
    void aBusyHostMayExplainAMissedDeadline() throws IOException {
        assertThat(facts(working(saved("silent"), false)).mayBeSlowness()).isTrue();
    }

    private static StartFacts facts(StartRecord start) {
        return StartFacts.of(start).orElseThrow();
    }

    private static StartRecord working(StartRecord start, boolean isWorking) {
        Map<String, TaskProcesses> processes = new HashMap<>(start.processes());
        processes.replaceAll((task, own) -> new TaskProcesses(isWorking, own.sockets()));
        return new StartRecord(
                start.group(),
                start.allocations(),
                start.logs(),
                start.ports(),
                start.namedPorts(),
                start.exposedPorts(),
                processes,
                start.answers());
    }

    private static StartRecord saved(String name) throws IOException {
        return RoundJson.read(
                Files.readString(Path.of("src/test/resources/starts", name + ".json")), StartRecord.class);
    }
}

package io.nonet.trial.internal.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TaskLogTest {
    /** A line that begins with an exclamation mark must be told, and one with a question mark may be. */
    private static final List<String> CRASHES = List.of(
            """
            !panic: open /data/db: permission denied
            goroutine 1 [running]:
            main.mustOpen({0x4b2f1e, 0x8})
            \t/src/error.go:7 +0x1d
            exit status 2""",
            """
            ?Exception in thread "main" java.lang.IllegalStateException: no context
            \tat shop.ErrorPage.main(ErrorPage.java:3)
            ?Caused by: shop.BeanException: orders
            ?Caused by: shop.BeanException: pool
            !Caused by: java.net.UnknownHostException: db
            \t... 12 more""",
            """
            Traceback (most recent call last):
              File "app.py", line 1, in <module>
                raise KeyError(key) from None
            !KeyError: 'DEBUG'""",
            """
            ?APPLICATION FAILED TO START
            ?Description:
            !The profile prod has no data source.""",
            """
            !flag provided but not defined: -prot
            ?Usage of app:
              -port int
                \trequired, must be free""",
            """
            ?Failed to load the optional plugin
            !Give me a licence key""",
            "!nginx: [emerg] unknown directive \"sever\" in /etc/nginx/nginx.conf:3",
            "!{\"level\":\"fatal\",\"msg\":\"no peers\"}",
            "!sh: 1: serve: not found");

    private static final List<String> NOISE = List.of(
            "2027-01-02 05:00:00 WARN cannot read the cache",
            "{\"level\":\"info\",\"msg\":\"0 failed\"}",
            "app.py:1: DeprecationWarning: invalid escape",
            "logging to /var/log/error.log",
            "[notice] 1#1: unknown signal ignored");

    @Test
    void theErrorIsFoundInAnyNoiseOnEitherStream() {
        Random random = new Random(99);
        for (int i = 0; i < 500; i++) {
            List<String> run = new ArrayList<>();
            random.ints(random.nextInt(8), 0, NOISE.size()).forEach(index -> run.add(NOISE.get(index)));
            run.addAll(CRASHES.get(i % CRASHES.size()).lines().toList());
            List<String> lines = Collections.nCopies(1 + random.nextInt(3), run).stream()
                    .flatMap(List::stream)
                    .map(line -> line.replaceFirst("^[!?]", ""))
                    .toList();

            String summary =
                    (random.nextBoolean() ? new TaskLog(lines, List.of()) : new TaskLog(NOISE, lines)).summary();

            for (String line : run) {
                if (line.startsWith("!")) {
                    assertThat(summary).containsOnlyOnce(line.substring(1));
                } else if (!line.startsWith("?")) {
                    assertThat(summary).doesNotContain(line.strip());
                }
            }
        }
    }

    @Test
    void aLongErrorKeepsItsRoot() {
        TaskLog log = new TaskLog(List.of("error: " + "starting: ".repeat(40) + "disk full"), List.of());

        assertThat(log.summary()).endsWith("disk full").hasSizeLessThan(300);
    }
}

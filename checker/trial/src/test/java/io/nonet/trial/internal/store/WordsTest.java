package io.nonet.trial.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class WordsTest {
    private static final String CHARACTERS = "ab1 \t\"'\\$(){}<#=;&|:-é";
    private static final RunningTask TASK =
            TestingTasks.task(Map.of("A", "x y", "DIR", "/secrets"), Map.of("/secrets/p", "from file\n"));

    private final Random random = new Random(7);

    @Test
    void aShellLineGetsTheTasksVariablesAndFiles() {
        String script = "# it's a comment\nexec s \"$A\" '$A' ${A}z \\\n ${B:-other} \"$(cat $DIR/p)\"; \"$B\"";

        assertThat(Words.ofShell(script, TASK))
                .containsExactly("exec", "s", "x y", "$A", "x yz", "other", "from file", "");
    }

    @Test
    void readsVariablesWithCommentsAndQuotes() {
        assertThat(TaskVariables.variables("# A=no\nA=1\nexport B = \"x # y\" # why\r\nC=a#b # why\nA=2\nnonsense"))
                .isEqualTo(Map.of("A", "2", "B", "x # y", "C", "a#b"));
    }

    @Test
    void leavesWhatNomadDoesNotKnow() {
        assertThat(TaskVariables.interpolated("${A} ${B} $A", Map.of("A", "$1\\")))
                .isEqualTo("$1\\ ${B} $A");
    }

    @Test
    void anyWordSurvivesItsQuotes() {
        for (int i = 0; i < 2000; i++) {
            String word = text(CHARACTERS);
            String single = "'" + word.replace("'", "'\\''") + "'";
            String escaped = '"' + word.replaceAll("[\"\\\\$]", "\\\\$0") + '"';

            assertThat(Words.ofShell(single + " " + escaped, TASK)).containsExactly(word, word);
            assertThat(TaskVariables.ofSetting("requirepass " + escaped)).containsExactly("requirepass", word);
            assertThat(TaskVariables.variables("A=" + escaped)).isEqualTo(Map.of("A", word));
        }
    }

    @Test
    void anyTextIsReadToItsEnd() {
        for (int i = 0; i < 5000; i++) {
            String text = text(CHARACTERS + "\n");

            assertThat(Words.ofShell(text, TASK)).hasSizeLessThanOrEqualTo(text.length());
            assertThat(TaskVariables.ofSetting(text)).hasSizeLessThanOrEqualTo(text.length());
            assertThat(TaskVariables.variables("A=" + text + "\nLAST=1")).containsEntry("LAST", "1");
        }
    }

    private String text(String characters) {
        return random.ints(random.nextInt(16), 0, characters.length())
                .mapToObj(at -> characters.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}

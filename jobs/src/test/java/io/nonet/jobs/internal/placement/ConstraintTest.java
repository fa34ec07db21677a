package io.nonet.jobs.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConstraintTest {
    /** An empty value is one that is not set. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web        | =                | web            | true
                       | =                | web            | false
                       | !=               | web            | true
                       | is_not_set       |                | true
            a          | is_not_set       |                | false
            10         | >                | 9              | true
            a10        | >                | a9             | false
            2.5        | <=               | 2.50           | true
            a, b,c     | set_contains     | c,a            | true
            a,b        | set_contains     | a,c            | false
            a,b        | set_contains_any | c,b            | true
            my-web-1   | regexp           | web-\\d        | true
            my-web-1   | regexp           | ^web           | false
            a          | regexp           | (              | false
            1.10.0     | version          | > 1.9, < 2     | true
            1.3        | version          | ~> 1.2         | true
            1.3.0      | version          | ~> 1.2.3       | false
            6.1.0-13   | semver           | >= 6.1         | true
            new        | version          | >= 1           | false
            eu-west    | in               | us,eu-*        | true
            eu.west    | in               | eu-*           | false
            a          | unknown          | a              | false
            """)
    void holdsAsForNomad(String value, String operator, String text, boolean holds) {
        Constraint constraint = new Constraint("${meta.a}", operator, text == null ? "" : text);

        assertThat(constraint.holds(Optional.ofNullable(value))).isEqualTo(holds);
    }

    @Test
    void findsAValueForConstraintsThatAKnownValueMeets() {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            int[] n = random.ints(3, 1, 30).toArray();
            List<Constraint> constraints = switch (i % 4) {
                case 0 ->
                    List.of(on("version", "> %d.%d.%d, < %d".formatted(n[0], n[1], n[2], n[0] + 1)), on("!=", "1"));
                case 1 -> List.of(on(">", "" + n[0]), on("<=", "" + (n[0] + n[1])));
                case 2 ->
                    List.of(
                            on("set_contains", "a" + n[0]),
                            on("set_contains", "b" + n[1]),
                            on("set_contains_any", "c,d"));
                default ->
                    List.of(
                            on("regexp", "(?i)^(?P<kind>db|web)-[[:digit:]]{%d}$".formatted(n[0] % 5 + 1)),
                            on("regexp", "^web"));
            };

            assertThat(Constraint.solutions("meta.a", constraints))
                    .as("%s", constraints)
                    .isNotEmpty();
        }
    }

    @Test
    void takesAnyText() {
        Random random = new Random(2);
        List<String> pieces = List.of(
                "(",
                ")",
                "[",
                "]",
                "{9999}",
                "{2,",
                "*",
                "\\",
                "|",
                ",",
                ">=",
                "~>",
                "1.",
                "99999999999",
                "-",
                "a",
                "é",
                " ");
        for (int i = 0; i < 2000; i++) {
            String text = random.ints(random.nextInt(7), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            Constraint constraint =
                    on(List.of("regexp", "version", "<", "set_contains", "in").get(i % 5), text);

            assertThat(Constraint.solutions("meta.a", List.of(constraint)))
                    .allMatch(value -> constraint.holds(Optional.of(value)));
        }
    }

    private static Constraint on(String operator, String text) {
        return new Constraint("${meta.a}", operator, text);
    }
}

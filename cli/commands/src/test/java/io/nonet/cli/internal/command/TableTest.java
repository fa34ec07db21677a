package io.nonet.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {
    @Test
    void alignsColumnsWithoutTrailingSpaces() {
        Table table = new Table("NAME", "UP", "").row("a", "yes", "x").row("longer", "", "");

        assertThat(table).hasToString("NAME    UP\na       yes  x\nlonger");
    }

    @Test
    void wrapsWideCells() {
        Table table = new Table("NAME", "TARGETS", "SHOWS").row("f1", "consul-0,".repeat(9), "no answer ".repeat(9));

        List<String> lines = table.lines(Terminal.WIDTH);
        assertThat(lines).hasSize(3).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(Terminal.WIDTH));
        assertThat(lines.get(2)).startsWith("      consul-0,");
    }

    /** Tests have no terminal. */
    @Test
    void scriptsGetOneLineForEachRow() {
        String targets = "consul-0,".repeat(9);
        Table table = new Table("NAME", "TARGETS", "SHOWS").row("f1", targets, "no answer ".repeat(9));

        assertThat(table.lines()).hasSize(2);
        assertThat(table.lines().get(1)).startsWith("f1    " + targets + "  no answer");
    }

    @Test
    void cellsCanHaveSeveralLines() {
        Table table = new Table("NEEDS", "SHOWS").row("9 nodes\nNomad 1.4.3", "x");

        assertThat(table.lines(Terminal.WIDTH)).containsExactly("NEEDS        SHOWS", "9 nodes      x", "Nomad 1.4.3");
        assertThat(table).hasToString("NEEDS                SHOWS\n9 nodes Nomad 1.4.3  x");
    }

    @Test
    void refusesARowOfAnotherLength() {
        assertThatThrownBy(() -> new Table("A", "B").row("only one"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Expected 2 cells, found 1: [only one]");
    }
}

package io.nonet.cli.internal.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Formats rows as text in aligned columns, two spaces apart.
 *
 * <p>On a terminal, the widest cells are wrapped at spaces and after commas, so that lines fit, and have at most {@link Terminal#WIDTH} characters. A
 * line gets wider only if a part of a cell that cannot be wrapped is too long. Elsewhere, such as in a pipe, each row is one line,
 * because scripts read it by line.
 */
public final class Table {
    private static final int GAP = 2;

    private final int columns;
    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... header) {
        columns = header.length;
        row(header);
    }

    /** Adds a row with as many cells as the header has. On a terminal, a cell may have several lines. */
    public Table row(String... cells) {
        if (cells.length != columns) {
            throw new IllegalArgumentException(
                    "Expected " + columns + " cells, found " + cells.length + ": " + Arrays.toString(cells));
        }
        rows.add(List.of(cells));
        return this;
    }

    /** All lines, the header first, without trailing spaces. */
    public List<String> lines() {
        if (Terminal.printsToTerminal()) {
            return lines(Terminal.textWidth());
        }
        Table flat = new Table(rows.get(0).toArray(new String[0]));
        rows.stream()
                .skip(1)
                .map(row -> row.stream().map(cell -> cell.replace('\n', ' ')).toArray(String[]::new))
                .forEach(flat::row);
        return flat.lines(Integer.MAX_VALUE);
    }

    /** All lines, wrapped to at most this width where possible. */
    public List<String> lines(int width) {
        int[] widths = new int[columns];
        int[] least = new int[columns];
        for (List<String> row : rows) {
            for (int column = 0; column < columns; column++) {
                String cell = row.get(column);
                widths[column] = Math.max(widths[column], longest(cell.lines()));
                least[column] = Math.max(least[column], longest(cell.lines().flatMap(Table::parts)));
            }
        }
        narrow(widths, least, width);
        return rows.stream().flatMap(row -> lines(row, widths)).toList();
    }

    @Override
    public String toString() {
        return String.join("\n", lines());
    }

    /** Wraps a text at spaces and after commas, into lines of at most this width where possible. */
    public static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        for (String line : text.split("\n", -1)) {
            StringBuilder start = new StringBuilder();
            for (String part : parts(line).toList()) {
                if (!start.isEmpty() && start.length() + part.stripTrailing().length() > width) {
                    lines.add(start.toString().stripTrailing());
                    start.setLength(0);
                }
                start.append(part);
            }
            lines.add(start.toString().stripTrailing());
        }
        return lines;
    }

    /** The parts of a line that cannot be wrapped; each ends with the space or comma after it. */
    private static Stream<String> parts(String line) {
        return Arrays.stream(line.split("(?<=[ ,])", -1)).filter(part -> !part.isEmpty());
    }

    private static int longest(Stream<String> parts) {
        return parts.mapToInt(part -> part.stripTrailing().length()).max().orElse(0);
    }

    /** Narrows the widest column by one, again and again, until lines fit or every column is as narrow as possible. */
    private static void narrow(int[] widths, int[] least, int width) {
        int excess = Arrays.stream(widths).sum() + GAP * (widths.length - 1) - width;
        for (; excess > 0; excess--) {
            IntStream.range(0, widths.length)
                    .filter(column -> widths[column] > least[column])
                    .boxed()
                    .max(Comparator.comparingInt(column -> widths[column]))
                    .ifPresent(widest -> widths[widest]--);
        }
    }

    private static Stream<String> lines(List<String> row, int[] widths) {
        List<List<String>> cells = IntStream.range(0, widths.length)
                .mapToObj(column -> wrap(row.get(column), widths[column]))
                .toList();
        int height = cells.stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, height).mapToObj(line -> line(cells, line, widths));
    }

    private static String line(List<List<String>> cells, int number, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            List<String> cell = cells.get(column);
            String text = number < cell.size() ? cell.get(number) : "";
            line.append(text).append(" ".repeat(Math.max(0, widths[column] - text.length()) + GAP));
        }
        return line.toString().stripTrailing();
    }
}

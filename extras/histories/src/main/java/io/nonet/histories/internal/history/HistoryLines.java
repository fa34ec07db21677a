package io.nonet.histories.internal.history;

import io.nonet.histories.internal.history.HistoryLines.Line;
import io.nonet.support.internal.Utf8;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The lines of a history file. Each is decoded when it is needed, because all together would take as much memory as the file
 * again.
 *
 * <p>Ignores a byte order mark at the beginning, and an incomplete last character of a file that was cut off.
 */
final class HistoryLines {
    private final byte[] bytes;
    private final HistoryBuilder builder;
    private int at;
    private int number;

    HistoryLines(byte[] bytes, HistoryBuilder builder) {
        this.builder = builder;
        this.bytes = bytes;
    }

    /**
     * One line.
     *
     * @param number counted from 1
     * @param ended whether a line feed follows; if not, it may have been cut off
     */
    record Line(int number, String text, boolean ended) {}

    boolean hasNext() {
        return at < bytes.length;
    }

    /** @throws HistoryException if the line is not valid UTF-8 */
    Line next() {
        int start = at;
        while (at < bytes.length && bytes[at] != '\n') {
            at++;
        }
        boolean ended = at < bytes.length;
        CharBuffer text = CharBuffer.allocate(at - start);
        ByteBuffer line = ByteBuffer.wrap(bytes, start, at - start);
        at++;
        number++;
        boolean isInvalid =
                StandardCharsets.UTF_8.newDecoder().decode(line, text, ended).isError();
        String decoded = text.flip().toString();
        if (isInvalid || (number == 1 && decoded.contains("\0"))) {
            throw builder.wrong(number, Utf8.problem(bytes));
        }
        return new Line(number, number == 1 ? Utf8.withoutMark(decoded) : decoded, ended);
    }
}

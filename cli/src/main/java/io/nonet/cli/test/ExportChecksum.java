package io.nonet.cli.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/** The comment at the end of an exported file, which tells whether somebody has edited it. */
final class ExportChecksum {
    private static final String WORDS = "nonet report overwrites this file only while it is unedited. Checksum: ";
    private static final Pattern LAST_LINE =
            Pattern.compile("(?m)^(?:#|//) " + Pattern.quote(WORDS) + "(\\p{XDigit}{8})\\n\\z");

    private ExportChecksum() {}

    /** @param comment what begins a comment in the file's language */
    static String addTo(String text, String comment) {
        return text + comment + " " + WORDS + checksum(text) + "\n";
    }

    /** False also for a file that is no export. */
    static boolean isUnedited(String file) {
        // Git may have changed the line ends.
        String text = file.replace("\r\n", "\n");
        Matcher line = LAST_LINE.matcher(text);
        return line.find() && line.group(1).equals(checksum(text.substring(0, line.start())));
    }

    private static String checksum(String text) {
        CRC32 sum = new CRC32();
        sum.update(text.replace("\r\n", "\n").getBytes(UTF_8));
        return "%08x".formatted(sum.getValue());
    }
}

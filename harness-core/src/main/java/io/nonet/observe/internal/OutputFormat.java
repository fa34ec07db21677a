package io.nonet.observe.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The formats of an {@link OutputFile}. Each has a line with a checksum, by which Nonet knows its own unedited file on any computer.
 *
 * <p>Files of earlier releases lack that line. They are known by their exact beginning, which shows no edit.
 */
public enum OutputFormat {
    HTML(
            "<!-- %s -->",
            "\\s*<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n(<meta .*\n){4,5}<meta name=\"generator\" content=\"nonet (report|try)\">"),
    MARKDOWN(
            "<!-- %s -->",
            "## (nonet: [^\n]*\n\n([^\n]*\n\n)?\\| \\| run \\| took |[^\\w\\s]+ (Nonet: |[a-z]+ – [^\n]*\n\n\\*\\*))"),
    /** JUnit's and that of Open Test Reporting. Other tools write other attributes, or in another order. */
    XML(
            "<!-- %s -->",
            "<\\?xml [^>]*>\n((<testsuites/>|<testsuites></testsuites>)\n\\z"
                    + "|(<testsuites>)?<testsuite name=\"[^\"]*\" time=\"[^\"]*\" tests=\"\\d+\" errors=\"\\d+\" skipped=\"\\d+\" failures=\"\\d+\"(/>|><[t/])"
                    + "|<e:events [^>]*>\n<e:started id=\"1\" name=\"[^\"]*\" time=\"[^\"]*\"><metadata><tags><tag>)"),
    JSON("  \"comment\" : \"%s\",", "\\{\n  \"schema\" : \"nonet-(summary|summaries|selftest)/1\",\n"),
    SARIF(
            "  \"properties\" : { \"comment\" : \"%s\" },",
            "\\{\n  \"\\$schema\" : (?s:.{0,300})\"name\" : \"Nonet\",\n"),
    SCHEDULE(
            "  \"comment\" : \"%s\",",
            "\\{\n  \"schema\" : \"nonet-schedule/1\",\n  \"seed\" : -?\\d+,\n  \"entries\" : \\[ "),
    TOPOLOGY("# %s", "# The cluster that Nonet assumed for "),
    SHELL("# %s", "(?!)"),
    JAVA("// %s", "(?!)");

    private static final String WORDS = "overwrites this file only while it is unedited. Checksum: ";
    private static final Pattern CHECKSUM = Pattern.compile(Pattern.quote(WORDS) + "(\\p{XDigit}{8})");

    private final String line;

    @SuppressWarnings("ImmutableEnumChecker") // A pattern is immutable.
    private final Pattern earlierBeginning;

    OutputFormat(String line, String earlierBeginning) {
        this.line = line;
        this.earlierBeginning = Pattern.compile(earlierBeginning);
    }

    /** Adds the line with the checksum: in JSON after the first field, and else at the end. */
    public String withChecksum(String content) {
        String text = content.endsWith("\n") ? content : content + "\n";
        boolean isJson = this == JSON || this == SARIF || this == SCHEDULE;
        int at = isJson ? text.indexOf(",\n") + 2 : text.length();
        return text.substring(0, at) + line.replace("%s", "Nonet " + WORDS + checksum(text)) + "\n"
                + text.substring(at);
    }

    /** Whether Nonet has written this text, in any format with a checksum or in this one without, and no edit shows. */
    boolean isOwn(String content) {
        // Git may have changed the line ends.
        String text = content.replace("\r\n", "\n");
        if (!text.contains(WORDS)) {
            return earlierBeginning.matcher(text).lookingAt();
        }
        // A report may quote such a line from a log, but not before the first field or after its end.
        int first = text.indexOf(WORDS);
        return fits(text, first) || fits(text, text.lastIndexOf(WORDS));
    }

    private static boolean fits(String text, int words) {
        Matcher found = CHECKSUM.matcher(text).region(words, text.length());
        int end = text.indexOf('\n', words);
        if (end < 0 || !found.lookingAt()) {
            return false;
        }
        String before = text.substring(0, text.lastIndexOf('\n', words) + 1);
        return found.group(1).equals(checksum(before + text.substring(end + 1)));
    }

    private static String checksum(String text) {
        CRC32 sum = new CRC32();
        sum.update(text.replace("\r\n", "\n").getBytes(UTF_8));
        return "%08x".formatted(sum.getValue());
    }
}

package io.nonet.reports.internal.html;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.TemplateOutput;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.internal.Words;
import io.nonet.support.internal.Sha256;
import io.nonet.support.internal.VisibleText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders web pages. Text from the cluster is escaped, so it cannot become markup or a script; the pages' scripts
 * insert it as text only. The timeline is SVG that works without scripts.
 */
public final class Page {
    private static final TemplateEngine ENGINE = TemplateEngine.createPrecompiled(ContentType.Html);
    private static final int MAX_ROWS = 100;
    private static final int MAX_GIST = 200;

    private Page() {}

    public static String ofRun(RunReport run) {
        return ofRun(run, "");
    }

    /** With a link to the page of all runs, unless {@code index} is empty. */
    public static String ofRun(RunReport run, String index) {
        Assets assets = Assets.of(true, Assets.CHART + "uPlot.iife.min.js", "timeline.js", "charts.js", "seen.js");
        return render("run.jte", Map.of("run", run, "assets", assets, "index", index));
    }

    public static String ofRuns(IndexView view) {
        return render("index.jte", Map.of("view", view, "assets", Assets.of(false)));
    }

    /**
     * The dashboard of a running cluster. It reads {@code events} from its server, and sends commands to {@code faults}. Both
     * requests carry the token from the fragment of the page's address, as in {@code #token=0a1b}.
     */
    public static String ofCluster(String cluster) {
        return render("dashboard.jte", Map.of("cluster", cluster, "assets", Assets.of(false, "dashboard.js")));
    }

    /** The rows of a list or table that a page has room for. */
    public static <T> List<T> rows(List<T> all) {
        return all.subList(0, Math.min(all.size(), MAX_ROWS));
    }

    /** Says how many rows are missing, such as {@code and 12 more}; empty if none is. */
    public static String missingRows(List<?> all) {
        return missingRows(all.size());
    }

    /** Says how many rows of a list of this size are missing. */
    public static String missingRows(int size) {
        return size > MAX_ROWS ? "and " + (size - MAX_ROWS) + " more in run.json beside this page" : "";
    }

    /** The beginning of a failure's text in one line, without the frames of a stack trace. */
    public static String gist(String why) {
        String line = why.lines()
                .takeWhile(own -> !own.startsWith("\t"))
                .map(String::strip)
                .collect(Collectors.joining(" "));
        return Words.shortened(line.strip(), MAX_GIST);
    }

    public static String icon(String verdict) {
        return switch (verdict) {
            case "passed" -> "✓";
            case "failed" -> "✗";
            case "incomplete" -> "✂";
            case "unsupported" -> "⊘";
            case RunReport.Ending.RECORDED -> "●";
            case "vacuous" -> "∅";
            default -> "?";
        };
    }

    /** Renders a precompiled template of any module. */
    public static String render(String template, Map<String, Object> parameters) {
        StringOutput out = new StringOutput();
        ENGINE.render(template, parameters, new EscapingOutput(out));
        return out.toString();
    }

    /**
     * Escapes all text that a template inserts, as its place requires, and makes invisible characters visible. Otherwise,
     * characters that change the direction of writing could affect the text around them: they can end the isolation of a {@code
     * <bdi>}, and attributes, from which scripts make tooltips, have no isolation.
     */
    private static final class EscapingOutput extends OwaspHtmlTemplateOutput {
        EscapingOutput(TemplateOutput out) {
            super(out);
        }

        @Override
        public void writeUserContent(@Nullable String text) {
            super.writeUserContent(text == null ? null : VisibleText.ofLines(text));
        }
    }

    /**
     * The styles and scripts of a page, and the security policy that allows only these.
     *
     * @param style all style sheets, concatenated
     * @param scripts in the order in which they run
     */
    public record Assets(String style, List<String> scripts) {
        private static final String CHART = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

        public Assets {
            // This would end the element that contains it.
            if (style.contains("</style") || scripts.stream().anyMatch(script -> script.contains("</script"))) {
                throw new IllegalArgumentException(
                        "a script or style cannot stand in a page: it holds its own end tag");
            }
        }

        /** Loads the style sheet and these scripts; with charts also the chart library's style. */
        public static Assets of(boolean charts, String... scripts) {
            String style = (charts ? resource(CHART + "uPlot.min.css") : "") + resource("page.css");
            return new Assets(
                    style, Arrays.stream(scripts).map(Assets::resource).toList());
        }

        /** The page's Content-Security-Policy: allows its own style and scripts by their hashes, and no requests. */
        public String policy() {
            String hashes = scripts.stream().map(Assets::hash).collect(Collectors.joining(" "));
            return "default-src 'none'; style-src " + hash(style) + "; script-src "
                    + (hashes.isEmpty() ? "'none'" : hashes) + "; base-uri 'none'; form-action 'none'";
        }

        private static String hash(String text) {
            byte[] digest = Sha256.digest().digest(text.getBytes(StandardCharsets.UTF_8));
            return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
        }

        private static String resource(String name) {
            try (InputStream in = Assets.class.getResourceAsStream(name)) {
                if (in == null) {
                    throw new IllegalStateException("the resource " + name + " is not on the class path");
                }
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

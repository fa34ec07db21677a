package io.nonet.reports.internal.machine;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.TimedObservation;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.RunReport.CheckResult;
import io.nonet.reports.model.RunReport.Failure;
import io.nonet.reports.model.internal.Words;
import io.nonet.reports.summary.internal.Narrative;
import io.nonet.support.internal.VisibleText;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes runs as JUnit XML, like Surefire: a {@code testsuite} for each test class, a {@code testcase} for each run.
 *
 * <p>A failed run has a {@code failure}. An inconclusive, vacuous, unsupported or incomplete run has an {@code error}, because
 * tools count {@code skipped} tests as good. Only a test that JUnit has skipped, and work by hand, are skipped here.
 */
public final class JunitXml {
    /** The name of a run, {@code Class-method}. For other names, both the class and the method are the whole name. */
    private static final Pattern TEST = Pattern.compile("(?s)^([^-]+)-(.+)");

    private JunitXml() {}

    /** Writes a suite with a single run. */
    public static String write(RunReport run) {
        return write(false, List.of(run), List.of());
    }

    /** Writes several runs, grouped into suites. Unreadable runs are in a suite of their own. */
    public static String write(List<RunReport> runs, List<UnreadableRun> unreadable) {
        return write(true, runs, unreadable);
    }

    private static String write(boolean several, List<RunReport> runs, List<UnreadableRun> unreadable) {
        StringWriter out = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(out);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            if (several) {
                xml.writeStartElement("testsuites");
            }
            Map<String, List<RunReport>> suites = runs.stream()
                    .collect(groupingBy(run -> testClass(run.started().name()), LinkedHashMap::new, toList()));
            for (Map.Entry<String, List<RunReport>> suite : suites.entrySet()) {
                suite(xml, suite.getKey(), suite.getValue());
            }
            if (!unreadable.isEmpty()) {
                unreadable(xml, unreadable);
            }
            // Also ends the element of the suites.
            xml.writeEndDocument();
            xml.writeCharacters("\n");
            xml.flush();
            return out.toString();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("a text that cannot be in XML was not made visible", e);
        }
    }

    private static String testClass(String runName) {
        return TEST.matcher(runName).replaceFirst("$1");
    }

    private static void suite(XMLStreamWriter xml, String name, List<RunReport> runs) throws XMLStreamException {
        long failures = runs.stream().filter(JunitXml::failed).count();
        long passed = runs.stream().filter(RunReport::passed).count();
        long skipped = runs.stream().filter(run -> run.ending().skipped()).count();
        long nanos = runs.stream().mapToLong(RunReport::endNanos).sum();
        startSuite(xml, name, nanos, runs.size(), runs.size() - failures - passed - skipped, skipped, failures);
        for (RunReport run : runs) {
            test(xml, run);
        }
        xml.writeEndElement();
    }

    private static void unreadable(XMLStreamWriter xml, List<UnreadableRun> runs) throws XMLStreamException {
        startSuite(xml, UnreadableRun.WORD, 0, runs.size(), runs.size(), 0, 0);
        for (UnreadableRun run : runs) {
            startTest(xml, run.name(), 0);
            xml.writeStartElement("error");
            attribute(xml, "message", run.problem());
            attribute(xml, "type", UnreadableRun.WORD);
            xml.writeEndElement();
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    private static void startSuite(
            XMLStreamWriter xml, String name, long nanos, int tests, long errors, long skipped, long failures)
            throws XMLStreamException {
        xml.writeStartElement("testsuite");
        attribute(xml, "name", name);
        attribute(xml, "time", Words.plainSeconds(nanos));
        attribute(xml, "tests", Integer.toString(tests));
        attribute(xml, "errors", Long.toString(errors));
        attribute(xml, "skipped", Long.toString(skipped));
        attribute(xml, "failures", Long.toString(failures));
    }

    private static void startTest(XMLStreamWriter xml, String runName, long nanos) throws XMLStreamException {
        xml.writeStartElement("testcase");
        attribute(xml, "name", TEST.matcher(runName).replaceFirst("$2"));
        attribute(xml, "classname", testClass(runName));
        attribute(xml, "time", Words.plainSeconds(nanos));
    }

    private static void test(XMLStreamWriter xml, RunReport run) throws XMLStreamException {
        startTest(xml, run.started().name(), run.endNanos());
        if (run.ending().skipped()) {
            xml.writeEmptyElement("skipped");
            attribute(
                    xml,
                    "message",
                    run.ending().byHand()
                            ? Narrative.of(run).outcome()
                            : run.ending().reason());
        } else if (!run.passed()) {
            xml.writeStartElement(failed(run) ? "failure" : "error");
            attribute(xml, "message", Narrative.of(run).outcome());
            attribute(xml, "type", run.ending().word());
            xml.writeCharacters(visible(failures(run)));
            xml.writeEndElement();
        }
        xml.writeStartElement("system-out");
        xml.writeCharacters(visible(output(run)));
        xml.writeEndElement();
        xml.writeEndElement();
    }

    private static String failures(RunReport run) {
        List<String> lines = new ArrayList<>(List.of(Narrative.problemsAndReason(run)));
        for (Failure failure : run.failures()) {
            lines.add("at " + Words.plainSeconds(failure.nanos()) + " s " + failure.what());
            failure.why().strip().lines().forEach(lines::add);
        }
        return String.join("\n", lines) + "\n";
    }

    private static String output(RunReport run) {
        Narrative narrative = Narrative.of(run);
        List<String> lines = new ArrayList<>(run.passed() ? Narrative.problems(run) : List.of());
        lines.addAll(run.outcome().lines());
        lines.addAll(narrative.story());
        if (!narrative.caveat().isEmpty()) {
            lines.add(narrative.caveat());
        }
        lines.add("run: " + run.started().runId());
        lines.add("run it again: " + run.started().command());
        run.commands()
                .forEach(command -> lines.add("at " + Words.seconds(command.fromNanos()) + " " + command.describe()));
        for (CheckResult check : run.checks()) {
            lines.add((check.passed() ? "check held: " : "check did not hold: ") + Words.name(check.last()));
        }
        for (TimedObservation<Measurement> seen : run.measurements()) {
            Measurement measured = seen.observation();
            lines.add(Words.name(measured.name()) + ": " + Words.amount(measured));
        }
        return String.join("\n", lines) + "\n";
    }

    private static boolean failed(RunReport run) {
        return run.ending().word().equals("failed");
    }

    private static void attribute(XMLStreamWriter xml, String name, String value) throws XMLStreamException {
        xml.writeAttribute(name, visible(value));
    }

    /** Makes control characters visible: XML 1.0 does not allow most of them, not even escaped. */
    public static String visible(String untrusted) {
        // The only other characters that XML does not allow: https://www.w3.org/TR/xml/#charsets.
        return VisibleText.ofLines(untrusted).replaceAll("[\uFFFE\uFFFF]", "\uFFFD");
    }
}

package io.nonet.pipeline.internal.report;

import io.nonet.pipeline.internal.report.JobReport.Status;
import io.nonet.reports.internal.machine.JunitXml;
import io.nonet.reports.model.internal.Words;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes the jobs of a repository as JUnit XML: a {@code testsuite} for each job, a {@code testcase} for each of its disturbances.
 *
 * <p>A case that is inconclusive has an {@code error}. One that had stand-ins, or whose findings are accepted, is {@code skipped}: it has
 * not passed, and must not fail the run.
 *
 * <p>The cases of a job share its time evenly, and the one with the worst problem comes first.
 */
public final class RepositoryJunitXml {
    private RepositoryJunitXml() {}

    public static String write(RepositoryReport report) {
        StringWriter out = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(out);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuites");
            for (JobReport job : report.jobs()) {
                suite(xml, job);
            }
            xml.writeEndDocument();
            xml.flush();
            return out + "\n";
        } catch (XMLStreamException e) {
            throw new IllegalStateException("a text that cannot be in XML was not made visible", e);
        }
    }

    private static void suite(XMLStreamWriter xml, JobReport job) throws XMLStreamException {
        xml.writeStartElement("testsuite");
        attribute(xml, "name", job.name());
        attribute(xml, "time", Words.plainSeconds(job.took().toNanos()));
        attribute(xml, "tests", Integer.toString(job.steps().size()));
        attribute(xml, "errors", count(job, Status.INCONCLUSIVE));
        attribute(xml, "skipped", count(job, Status.STAND_INS, Status.ACCEPTED));
        attribute(xml, "failures", count(job, Status.FAILED));
        Stream<String> failing =
                job.findings().stream().filter(JobFinding::isOpen).map(JobFinding::step);
        List<String> worstFirst =
                Stream.concat(failing, job.steps().stream()).distinct().toList();
        // A CI shows only the cases that fail, so the first also has the problems that are worse and fail none.
        List<JobFinding> worse = job.findings().stream()
                .takeWhile(one -> !one.isOpen() && one.problem().isPresent())
                .toList();
        for (String step : worstFirst) {
            test(xml, job, step, step.equals(worstFirst.get(0)) ? worse : List.of());
        }
        xml.writeEndElement();
    }

    private static String count(JobReport job, Status... wanted) {
        return Long.toString(job.steps().stream()
                .map(job::status)
                .filter(List.of(wanted)::contains)
                .count());
    }

    private static void test(XMLStreamWriter xml, JobReport job, String step, List<JobFinding> worse)
            throws XMLStreamException {
        xml.writeStartElement("testcase");
        attribute(xml, "name", step);
        attribute(xml, "classname", job.name());
        // Disturbances run side by side, so only their job has a time.
        attribute(
                xml,
                "time",
                Words.plainSeconds(job.took().toNanos() / job.steps().size()));
        Status status = job.status(step);
        List<JobFinding> findings = job.findings(step);
        if (status == Status.FAILED || status == Status.INCONCLUSIVE) {
            List<JobFinding> open = findings.stream().filter(JobFinding::isOpen).toList();
            List<JobFinding> told = Stream.concat(worse.stream(), open.stream()).toList();
            xml.writeStartElement(status == Status.FAILED ? "failure" : "error");
            attribute(xml, "message", told.get(0).place() + ": " + told.get(0).headline());
            attribute(xml, "type", open.get(0).id());
            xml.writeCharacters(text(told));
            xml.writeEndElement();
        } else if (status != Status.PASSED) {
            xml.writeStartElement("skipped");
            attribute(
                    xml,
                    "message",
                    status == Status.STAND_INS
                            ? "Stand-ins ran in place of its tasks."
                            : findings.stream()
                                    .flatMap(one -> one.acceptedBecause().stream())
                                    .distinct()
                                    .collect(Collectors.joining(" ", "Accepted: ", "")));
            xml.writeEndElement();
        }
        xml.writeStartElement("system-out");
        xml.writeCharacters(text(findings.stream().filter(one -> !one.isOpen()).toList()));
        for (String gap : job.notChecked()) {
            xml.writeCharacters(JunitXml.visible("Out of scope: " + gap + "\n"));
        }
        xml.writeEndElement();
        xml.writeEndElement();
    }

    private static String text(List<JobFinding> findings) {
        return JunitXml.visible(findings.stream()
                .map(one -> one.place() + ": " + one.id() + ": " + one.description() + "\n")
                .collect(Collectors.joining()));
    }

    private static void attribute(XMLStreamWriter xml, String name, String value) throws XMLStreamException {
        xml.writeAttribute(name, JunitXml.visible(value));
    }
}

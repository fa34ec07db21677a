package io.nonet.junit;

import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.RunFolder;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.PageWriter;
import io.nonet.support.internal.Implementations;
import io.nonet.support.internal.VisibleText;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what a JUnit test is waiting for, and where the HTML report of its failure is. */
final class TestLog implements ObservationListener {
    private static final Logger LOG = LoggerFactory.getLogger("io.nonet.progress");

    private static final Map<String, String> AFTER_PHASE = Map.of(
            "reserve", "starting the machines",
            "machines", "waiting for the agents",
            "gossip", "waiting for the leaders and the clients",
            "ready", "the cluster is ready");

    @Override
    public void seen(TimedObservation<?> seen) {
        Observation observation = seen.observation();
        if (observation instanceof Step step && step.isWarning()) {
            LOG.warn("{}", VisibleText.ofLines(step.description()));
        } else if (observation instanceof Step step && step.stage() == StepStage.STARTED) {
            say(seen, step.description());
        } else if (observation instanceof Phase phase) {
            Optional.ofNullable(AFTER_PHASE.get(phase.name())).ifPresent(words -> say(seen, words));
        } else if (observation instanceof Observation.Fault fault
                && (fault.stage() == FaultStage.INJECTED || fault.stage() == FaultStage.HEALED)) {
            say(
                    seen,
                    fault.stage() == FaultStage.HEALED
                            ? "healed " + fault.id()
                            : "injected " + fault.id() + ": " + String.join(", ", fault.targets()));
        } else if (observation instanceof LogLine line
                && line.node().equals("nonet")
                && !line.service().equals("readiness")) {
            say(seen, "waiting: " + line.text());
        }
    }

    private static void say(TimedObservation<?> seen, String words) {
        LOG.info("{} s  {}", String.format(Locale.ROOT, "%5.1f", seen.nanos() / 1e9), VisibleText.ofLines(words));
    }

    /** Writes the page of a run that has ended, and says where it is. An error in that must not hide the test's own. */
    static void showPage(RunFolder folder) {
        try {
            Implementations.find(PageWriter.class)
                    .ifPresentOrElse(
                            pages -> LOG.warn(
                                    "Report: {}", pages.write(folder.runFile()).toUri()),
                            () -> LOG.warn(
                                    "For a report, add the artifact io.nonet:nonet-reports, or run nonet report {}",
                                    folder.path()));
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("Cannot write the report of {}: {}", folder.path(), e.toString());
        }
    }
}

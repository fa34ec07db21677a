package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.reports.internal.html.Page;
import io.nonet.reports.model.Lane;
import io.nonet.reports.model.Lane.Bar;
import io.nonet.reports.model.Lane.Tone;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.RunReport.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lanes of each kind of run agree with its events, and with what was done to its cluster. */
class LanesIT {
    private static final Pattern RESTART = Pattern.compile("restart (Consul|Nomad) on (\\S+) .*");

    @TempDir
    private Path folder;

    @Test
    void ofAScenario() throws Exception {
        nonet(ExitCode.OK, "scenario run leader-election");

        assertThat(runs()).hasSize(4).allSatisfy(run -> {
            assertLanesAreTheEvents(run);
            assertThat(bars(run, "Consul members").get(0).label()).isEqualTo("9 alive");
            assertLostItsLeader(run, run.started().name().contains("-consul") ? "Consul" : "Nomad");
        });
    }

    @Test
    void ofATrial() throws Exception {
        Files.copy(Checkout.path("examples/web.nomad.hcl"), folder.resolve("web.nomad.hcl"));
        nonet(ExitCode.OK, "try web.nomad.hcl --against lost-nomad-leader");

        assertThat(runs()).singleElement().satisfies(run -> {
            assertLanesAreTheEvents(run);
            assertLostItsLeader(run, "Nomad");
        });
    }

    @Test
    void ofARehearsalThatIsNotSafe() throws Exception {
        for (String files : List.of("today", "next")) {
            Files.writeString(Files.createDirectory(folder.resolve(files)).resolve("server.hcl"), RehearsalIT.SERVER);
            Files.writeString(
                    folder.resolve(files).resolve("client.hcl"),
                    "data_dir = \"/srv/" + files + "\"\n" + RehearsalIT.CLIENT);
        }
        nonet(ExitCode.FAILED, "rehearse --like today --to next --offline");

        assertThat(runs()).singleElement().satisfies(run -> {
            assertLanesAreTheEvents(run);
            List<Bar> steps = lanes(run)
                    .filter(lane -> lane.name().startsWith("steps"))
                    .flatMap(lane -> lane.bars().stream())
                    .toList();
            assertThat(steps)
                    .filteredOn(step -> RESTART.matcher(step.label()).matches())
                    .hasSizeGreaterThan(2)
                    .allSatisfy(step -> assertShowsRestart(run, step));
            assertThat(steps)
                    .filteredOn(step -> step.tone() == Tone.FAILED)
                    .filteredOn(step -> RESTART.matcher(step.label()).matches())
                    .extracting(Bar::label)
                    .containsExactlyInAnyOrder(
                            "restart Nomad on nomad-client-0 with the next files",
                            "restart Nomad on nomad-client-0 with today's files");
            assertThat(lanes(run).filter(lane -> lane.name().startsWith("probe ")))
                    .isNotEmpty()
                    .allSatisfy(probe -> assertThat(
                                    probe.bars().get(probe.bars().size() - 1).tone())
                            .isEqualTo(Tone.DONE));
            assertThat(Page.ofRun(run))
                    .contains("not safe", "client.hcl:1", "id=\"runbook\"", "<li class=\"failure-step\">");
        });
    }

    @Test
    void ofAKeptCluster() throws Exception {
        String name = " --name lanes-" + UUID.randomUUID().toString().substring(0, 8);
        try {
            nonet(ExitCode.OK, "up --layout three" + name);
            nonet(ExitCode.OK, "kill leader:nomad nomad" + name);
            nonet(ExitCode.OK, "heal --wait" + name);
        } finally {
            nonet(ExitCode.OK, "down" + name);
        }

        assertThat(runs()).singleElement().satisfies(run -> {
            assertLanesAreTheEvents(run);
            assertLostItsLeader(run, "Nomad");
        });
    }

    @Test
    void ofAClusterThatWasStopped() throws Exception {
        String name = " --name lanes-" + UUID.randomUUID().toString().substring(0, 8);
        try {
            nonet(ExitCode.OK, "up --layout single" + name);
            nonet(ExitCode.OK, "stop" + name);
            nonet(ExitCode.OK, "report");
            assertThat(bars(runs().getFirst(), "node-0")).extracting(Bar::tone).endsWith(Tone.UP, Tone.DOWN);
            nonet(ExitCode.OK, "start" + name);
        } finally {
            nonet(ExitCode.OK, "down" + name);
        }

        assertThat(runs()).singleElement().satisfies(run -> {
            assertThat(bars(run, "node-0")).extracting(Bar::tone).endsWith(Tone.UP, Tone.DOWN, Tone.UP);
            assertThat(bars(run, "Consul members")).anyMatch(bar -> bar.label().contains("nonet stop"));
        });
    }

    private static void assertLanesAreTheEvents(RunReport run) {
        assertThat(bars(run, "Nomad leader")).isNotEmpty();
        for (String system : List.of("Consul", "Nomad")) {
            assertThat(bars(run, system + " leader"))
                    .map(bar -> bar.fromNanos() + " leader: " + bar.label())
                    .containsExactlyElementsOf(run.entries().stream()
                            .filter(event -> event.source().equalsIgnoreCase(system)
                                    && event.text().startsWith("leader: "))
                            .map(event -> event.nanos() + " " + event.text())
                            .toList());
        }
        for (Entry event : run.entries()) {
            if (event.kind() == Entry.Kind.STATE && event.text().equals("down")) {
                assertThat(bars(run, event.source()))
                        .as(event.toString())
                        .anyMatch(bar -> bar.tone() == Tone.DOWN
                                && bar.fromNanos() <= event.nanos()
                                && event.nanos() <= bar.toNanos());
            } else if (event.kind() == Entry.Kind.FAULT && event.source().endsWith(" injected")) {
                assertThat(lanes(run)
                                .filter(lane ->
                                        lane.name().startsWith(event.source().replace("injected", ""))))
                        .extracting(lane -> lane.bars().getFirst().fromNanos())
                        .containsExactly(event.nanos());
            }
        }
    }

    /** For a run whose one fault hits the leader. */
    private static void assertLostItsLeader(RunReport run, String system) {
        Bar fault = bars(run, run.faults().get(0).name()).get(0);
        List<Bar> leaders = bars(run, system + " leader");
        assertThat(leaders)
                .anyMatch(bar -> bar.tone() == Tone.DOWN
                        && bar.fromNanos() >= fault.fromNanos()
                        && bar.fromNanos() <= fault.toNanos()
                        && bar.toNanos() > bar.fromNanos());
        assertThat(List.of(leaders.get(0), leaders.get(leaders.size() - 1))).allMatch(bar -> bar.tone() == Tone.LEADER);
    }

    private static void assertShowsRestart(RunReport run, Bar step) {
        Matcher words = RESTART.matcher(step.label());
        assertThat(words.matches()).isTrue();
        assertThat(bars(run, words.group(2) + "/" + words.group(1).toLowerCase(Locale.ROOT)))
                .as(step.label())
                .anyMatch(bar -> bar.tone() == Tone.STARTING
                        && bar.fromNanos() >= step.fromNanos()
                        && bar.fromNanos() <= step.toNanos());
    }

    private static Stream<Lane> lanes(RunReport run) {
        return run.lanes().stream().flatMap(group -> group.eventful().stream());
    }

    private static List<Bar> bars(RunReport run, String lane) {
        return lanes(run)
                .filter(one -> one.name().equals(lane))
                .flatMap(one -> one.bars().stream())
                .toList();
    }

    private List<RunReport> runs() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("runs"), 2)) {
            return files.filter(file -> file.endsWith("run.json"))
                    .map(RunReader::read)
                    .toList();
        }
    }

    private void nonet(int exitCode, String line) throws Exception {
        TestingCommand.start(folder, line.split(" ")).requireExit(exitCode, Duration.ofMinutes(10));
    }
}

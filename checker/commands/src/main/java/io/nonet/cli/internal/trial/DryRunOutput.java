package io.nonet.cli.internal.trial;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.host.Host;
import io.nonet.observe.Advice;
import io.nonet.reports.internal.html.Survival;
import io.nonet.reports.internal.machine.DiagnosisJson;
import io.nonet.scenarios.trial.internal.DryRun;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The result of {@code nonet try --dry-run}, as text and as JSON. */
final class DryRunOutput {
    private DryRunOutput() {}

    static List<String> lines(DryRun run, Host host) {
        List<String> lines = new ArrayList<>();
        lines.add(host.shown(run.file()) + ": "
                + run.job().map(id -> "job " + id + " ").orElse("") + (run.canRun() ? "can run" : "cannot run")
                + (run.canRun() && run.substitutes().standIns() ? " with stand-ins" : ""));
        add(
                lines,
                "missing",
                run.missing().stream()
                        .map(reason -> reason.replace(run.file() + ": ", ""))
                        .toList());
        add(
                lines,
                "suspicion",
                run.suspicions().stream()
                        .map(suspicion -> suspicion
                                        .location()
                                        .map(place -> "line " + place.line() + ": ")
                                        .orElse("")
                                + suspicion.text())
                        .toList());
        run.cluster()
                .ifPresent(cluster -> add(
                        lines,
                        "cluster",
                        Stream.concat(Stream.of(size(cluster.topology())), cluster.assumed().stream())
                                .toList()));
        add(lines, "placeholder", run.substitutes().madeUp());
        add(lines, "note", run.notes());
        for (Advice change : run.advice()) {
            add(
                    lines,
                    "advice, not tried",
                    List.of(change.stanza() + Survival.where(change.location()) + ": " + change.why()));
            change.lines().lines().forEach(line -> lines.add("      " + line));
        }
        lines.add("");
        return lines;
    }

    private static String size(Topology topology) {
        return MessageText.count(topology.nodes().size(), "node") + " with "
                + MessageText.count(topology.nomadClients().size(), "client");
    }

    private static void add(List<String> lines, String label, List<String> items) {
        items.forEach(item ->
                ("  " + label + ": " + item.replace("\n", "\n    ")).lines().forEach(lines::add));
    }

    static String summary(List<DryRun> runs) {
        return runs.stream().filter(DryRun::canRun).count() + " of " + MessageText.count(runs.size(), "job file")
                + " can run. Nothing was tried.";
    }

    /** {@code docs/formats.md} lists the fields. */
    static ObjectNode json(List<DryRun> runs) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("tried", false);
        ArrayNode jobs = json.putArray("jobs");
        for (DryRun run : runs) {
            ObjectNode job = jobs.addObject()
                    .put("file", run.file())
                    .put("job", run.job().orElse(null))
                    .put("canRun", run.canRun());
            run.missing().forEach(job.putArray("missing")::add);
            job.putNull("cluster");
            run.cluster().ifPresent(cluster -> {
                ObjectNode own = job.putObject("cluster")
                        .put("nodes", cluster.topology().nodes().size())
                        .put("clients", cluster.topology().nomadClients().size());
                cluster.assumed().forEach(own.putArray("assumed")::add);
            });
            job.put("standIns", run.substitutes().standIns());
            run.substitutes().madeUp().forEach(job.putArray("madeUp")::add);
            run.notes().forEach(job.putArray("notes")::add);
            ArrayNode suspicions = job.putArray("suspicions");
            run.suspicions()
                    .forEach(suspicion -> suspicions
                            .addObject()
                            .put("id", suspicion.id())
                            .put("text", suspicion.text())
                            .setAll(DiagnosisJson.location(suspicion.location())));
            ArrayNode advice = job.putArray("advice");
            run.advice()
                    .forEach(change -> advice.addObject()
                            .put("stanza", change.stanza())
                            .put("why", change.why())
                            .put("lines", change.lines())
                            .put("tried", false)
                            .setAll(DiagnosisJson.location(change.location())));
        }
        return json;
    }
}

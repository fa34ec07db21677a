package io.nonet.cli.internal.selftest;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.selftest.Result.Status;
import io.nonet.observe.Redaction;
import io.nonet.observe.Verdict;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.Release;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of a selftest, as text and as JSON. */
final class SelftestReport {
    private final CliContext context;
    private final Topology topology;
    private final List<Result> results;
    private final boolean isUsable;
    private final Redaction redaction;

    /** @param isUsable whether this computer meets the requirements of a launch */
    SelftestReport(CliContext context, Topology topology, List<Result> results, boolean isUsable, Redaction redaction) {
        this.context = context;
        this.topology = topology;
        this.results = List.copyOf(results);
        this.isUsable = isUsable;
        this.redaction = redaction;
    }

    public Verdict verdict() {
        if (!isUsable) {
            return Verdict.UNSUPPORTED;
        }
        return results.stream().anyMatch(Result::isProblem) ? Verdict.FAILED : Verdict.PASSED;
    }

    /** How many checks had each result, and which ones need attention. */
    String summary() {
        List<String> parts = new ArrayList<>();
        for (Status status : Status.values()) {
            List<String> ids = results.stream()
                    .filter(result -> result.status() == status)
                    .map(Result::id)
                    .toList();
            if (!ids.isEmpty()) {
                boolean isProblem = status == Status.FAILS || status == Status.DIFFERS;
                parts.add(status.word() + ": "
                        + (isProblem ? String.join(", ", ids) : MessageText.count(ids.size(), "check")));
            }
        }
        return String.join("; ", parts);
    }

    /** A table of all checks, and what they mean together. */
    public List<String> lines() {
        Table table = new Table("CHECK", "RESULT", "DETAILS");
        Map<String, String> firstWith = new HashMap<>();
        for (Result result : results) {
            String detail = redaction.apply(result.detail());
            String first = result.isProblem() ? firstWith.putIfAbsent(detail, result.id()) : null;
            table.row(result.id(), result.status().word(), first == null ? detail : "as " + first);
        }
        List<String> lines = new ArrayList<>(table.lines());
        lines.add("");
        Stream.of(
                        Stream.of(versions(Agent.CONSUL), versions(Agent.NOMAD)).collect(Collectors.joining(" and "))
                                + " on " + platform() + ".",
                        isTestedPlatform(platform())
                                ? ""
                                : "Nonet was never tested on " + platform()
                                        + ", so these results are all that is known of it.",
                        "Not covered: the web UIs, upgrades and DigitalOcean.",
                        "Result: " + HumanText.word(verdict()) + " (" + summary() + ").",
                        verdict() == Verdict.FAILED
                                ? "What fails or differs here can make scenarios and nonet try wrong, whatever your jobs do."
                                : "")
                .filter(sentence -> !sentence.isEmpty())
                .forEach(sentence -> lines.addAll(Table.wrap(sentence, Terminal.WIDTH)));
        return lines;
    }

    private String versions(Agent agent) {
        return agent.title() + " " + String.join(", ", releases(agent));
    }

    private List<String> releases(Agent agent) {
        return Release.of(topology).stream()
                .filter(release -> release.agent() == agent)
                .map(Release::version)
                .toList();
    }

    private static String platform() {
        return System.getProperty("os.name", "") + "/" + System.getProperty("os.arch", "");
    }

    static boolean isTestedPlatform(String platform) {
        return platform.equals("Linux/amd64");
    }

    /** The results without secrets and names. The help of {@code --output} lists the fields. */
    public ObjectNode json() {
        Anonymizer anonymizer = Anonymizer.ofThisComputer(context, redaction, topology);
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("schema", "nonet-selftest/1");
        json.put(
                "nonet",
                requireNonNullElse(SelftestReport.class.getPackage().getImplementationVersion(), "development build"));
        json.put("result", HumanText.word(verdict()));
        for (Agent agent : Agent.values()) {
            releases(agent).forEach(json.withArray("/versions/" + agent.label())::add);
        }
        json.putObject("host")
                .put("platform", platform())
                .put("tested", isTestedPlatform(platform()))
                .put("release", anonymizer.apply(System.getProperty("os.version", "")))
                .put("java", Runtime.version().feature())
                .put("processors", Runtime.getRuntime().availableProcessors());
        ArrayNode checks = json.putArray("checks");
        results.forEach(result -> checks.addObject()
                .put("id", result.id())
                .put("result", result.status().word())
                .put("detail", anonymizer.apply(result.detail()))
                .put("seconds", result.took().toMillis() / 1e3));
        return json;
    }
}

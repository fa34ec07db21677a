package io.nonet.export.internal;

import io.nonet.cli.internal.record.JobCalls;
import io.nonet.observe.Observation.CommandCalled.Invocation;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.MeshNeeds;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.VaultNeeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Writes a recorded {@code nonet up} with jobs as statements of a test. Its invocations have these names, each with one file. */
final class JobSteps {

    private final JavaSource java;
    private final Variables variables;
    private final UnaryOperator<String> path;

    /** @param path gives the expression for a path of the replay */
    JobSteps(JavaSource java, Variables variables, UnaryOperator<String> path) {
        this.java = java;
        this.variables = variables;
        this.path = path;
    }

    static boolean startsJobs(Call call) {
        return call.invokes(JobCalls.STAYS, JobCalls.PROMOTED, JobCalls.COMPLETES, JobCalls.RUNS, JobCalls.FAILS);
    }

    /**
     * Submits all jobs before it waits for one, since they may look each other up.
     *
     * @param text gives the expression for a text, which may have secrets
     */
    void write(Call call, UnaryOperator<String> text, Consumer<String> statements) {
        String needs = needs(call.data().options(), text);
        String withNeeds = "";
        if (!needs.isEmpty()) {
            String variable = variables.fresh("needs");
            statements.accept(java.type(JobNeeds.class) + " " + variable + " = JobNeeds.NONE" + needs + ";");
            withNeeds = ".withNeeds(" + variable + ")";
        }
        List<String> waits = new ArrayList<>();
        for (Invocation job : call.data().invocations().stream()
                .map(chain -> chain.get(0))
                .filter(one -> !one.method().equals(JobCalls.READS))
                .toList()) {
            String run = java.type(RunningJob.class) + ".runKeepingData(cluster, " + java.type(JobFile.class) + ".read("
                    + path.apply(job.arguments().get(0).text()) + ")" + withNeeds + ");";
            if (List.of(JobCalls.STAYS, JobCalls.PROMOTED, JobCalls.COMPLETES).contains(job.method())) {
                String variable = variables.fresh("job");
                run = "RunningJob " + variable + " = " + run;
                waits.add(variable
                        + (job.method().equals(JobCalls.PROMOTED) ? ".promote()" : "")
                        + (job.method().equals(JobCalls.COMPLETES) ? ".awaitCompletion();" : ".awaitHealthy();"));
            }
            statements.accept(run);
        }
        waits.forEach(statements);
    }

    /** The calls that add these options to empty needs. */
    private String needs(List<String> options, UnaryOperator<String> text) {
        StringBuilder needs = new StringBuilder();
        StringBuilder vault = new StringBuilder();
        StringBuilder mesh = new StringBuilder();
        for (String option : options) {
            String[] words = option.split("=", 3);
            String name = words.length > 1 ? JavaSource.literal(words[1]) : "";
            String value = words[words.length - 1];
            switch (words[0]) {
                case "--stand-ins" -> needs.append(call("withStandIns"));
                case "--key" -> needs.append(call("withConsulKey", name, text.apply(value)));
                case "--nomad-variable" -> needs.append(call("withNomadVariable", item(words[1]), text.apply(value)));
                case "--volume" ->
                    needs.append(call(
                            "withHostVolume",
                            name,
                            value.isEmpty() ? java.type(Path.class) + ".of(\"\")" : path.apply(value)));
                case "--volume-on" ->
                    needs.append(call("withSharing", name, "JobNeeds.Sharing." + value.toUpperCase(Locale.ROOT)));
                case "--secret" -> vault.append(call("withSecret", item(words[1]), text.apply(value)));
                case "--vault-policy" -> vault.append(call("withPolicy", name, content(value)));
                case "--vault-setup" -> vault.append(call("withSetUp", content(value)));
                case "--config-entry" -> mesh.append(call("withEntry", path.apply(value)));
                case "--intention" ->
                    mesh.append(call("withIntention", JavaSource.literal(option.substring(words[0].length() + 1))));
                default -> {
                    // The topology has the consent to privileged tasks.
                }
            }
        }
        if (!vault.isEmpty()) {
            needs.append(call("withVault", java.type(VaultNeeds.class) + ".NONE" + vault));
        }
        if (!mesh.isEmpty()) {
            needs.append(call("withMesh", java.type(MeshNeeds.class) + ".NONE" + mesh));
        }
        return needs.toString();
    }

    private static String call(String method, String... arguments) {
        return "\n        ." + method + "(" + String.join(", ", arguments) + ")";
    }

    /** The two arguments for {@code PATH/KEY}. */
    private static String item(String whole) {
        int slash = whole.lastIndexOf('/');
        return JavaSource.literal(whole.substring(0, slash)) + ", " + JavaSource.literal(whole.substring(slash + 1));
    }

    private String content(String file) {
        return java.type(Files.class) + ".readString(" + path.apply(file) + ")";
    }
}

package io.nonet.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.observe.Observation;
import io.nonet.observe.Observations;
import io.nonet.observe.RunFolder;
import io.nonet.observe.internal.RunFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long {@code nonet up} takes until the cluster is ready, by phase, alternately with the same agents as processes without
 * containers ({@link BareBoot}). Prints JSON on stdout and progress on stderr.
 *
 * <p>Arguments: the {@code nonet} script, the folder with the programs {@code consul} and {@code nomad}, the number of runs, {@code yes}
 * or {@code no} for the processes without containers, then more arguments for {@code nonet up}. Each {@code vs} among these begins the arguments of another cluster to compare.
 */
record BootBench(Path nonet, Path programs, Path folder, List<String> upArguments, Figures figures) {
    private static final String NAME = "nonet-bench";
    private static final String TYPED = "up: typed to ready, ms";
    private static final String UP = "up: first container started to ready, ms";
    private static final String BARE = "bare: first process started to ready, ms";

    private static final String RATIO = "containers / bare, ratio of medians";

    public static void main(String[] arguments) throws Exception {
        int runs = Integer.parseInt(arguments[2]);
        boolean bare = arguments[3].equals("yes");
        Path folder = Files.createTempDirectory("nonet-bench");
        List<List<String>> clusters = new ArrayList<>(List.of(new ArrayList<>()));
        for (String word : List.of(arguments).subList(4, arguments.length)) {
            if (word.equals("vs")) {
                clusters.add(new ArrayList<>());
            } else {
                clusters.getLast().add(word);
            }
        }
        List<BootBench> benches = clusters.stream()
                .map(words -> {
                    boolean isOther = words.size() > 1 && words.get(0).equals("--program");
                    return new BootBench(
                            Path.of(isOther ? words.get(1) : arguments[0]).toAbsolutePath(),
                            Path.of(arguments[1]),
                            folder,
                            words.subList(isOther ? 2 : 0, words.size()),
                            new Figures());
                })
                .toList();
        BootBench bench = benches.get(0);
        for (int run = 1; run <= runs; run++) {
            for (BootBench each : benches) {
                each.up();
            }
            if (bare) {
                bench.bare();
            }
            System.err.println("run " + run + " of " + runs + ": " + bench.figures.last());
        }
        ObjectNode json = bench.json();
        for (BootBench other : benches.subList(1, benches.size())) {
            ObjectNode own = other.json();
            own.put("ratio of medians to the first cluster, typed to ready", median(own, TYPED) / median(json, TYPED));
            if (bare) {
                own.put(RATIO, median(own, UP) / median(json, BARE));
            }
            json.set("vs " + String.join(" ", clusters.get(benches.indexOf(other))), own);
        }
        System.out.println(json.toPrettyString());
    }

    private static double median(ObjectNode figures, String name) {
        return figures.get(name).get("median").asDouble();
    }

    private void up() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(nonet.toString(), "up", "--name", NAME));
        command.addAll(upArguments);
        long up = time(command);
        figures.add(TYPED, up);
        Observations seen = RunFileReader.read(
                        RunFolder.latest(folder.resolve("runs")).orElseThrow().resolve("run.json"))
                .observations();
        long first = seen.ofType(Observation.NodeState.class).get(0).nanos();
        long ready = 0;
        for (var phase : seen.ofType(Observation.Phase.class)) {
            long millis = phase.observation().duration().toMillis();
            figures.add("up: phase " + phase.observation().name() + ", ms", millis);
            ready = phase.nanos();
        }
        figures.add(UP, (ready - first) / 1_000_000);
        figures.add("up: memory of all containers, MiB", memory());
        figures.add("down, ms", time(List.of(nonet.toString(), "down", "--name", NAME)));
    }

    private void bare() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BareBoot.class.getName(),
                        programs.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("the bare processes did not get ready");
        }
        figures.add(BARE, Long.parseLong(printed.strip()));
    }

    /** The memory of all containers in MiB as docker stats shows it, without the file cache. */
    private static long memory() throws IOException, InterruptedException {
        String containers = "$(docker ps -q --filter label=nonet.cluster=" + NAME + ")";
        String command = "docker stats --no-stream --format '{{.MemUsage}}' " + containers;
        Process process = new ProcessBuilder("sh", "-c", command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(command + " failed");
        }
        return Math.round(printed.lines().mapToDouble(BootBench::mebibytes).sum());
    }

    /** @param usage such as {@code 41.5MiB / 7.7GiB} */
    private static double mebibytes(String usage) {
        String used = usage.substring(0, usage.indexOf(' '));
        int power = List.of("B", "KiB", "MiB", "GiB").indexOf(used.replaceAll("[0-9.]", "")) - 2;
        return Double.parseDouble(used.replaceAll("[^0-9.]", "")) * Math.pow(1024, power);
    }

    private long time(List<String> command) throws IOException, InterruptedException {
        Path log = folder.resolve("command.log");
        long start = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!process.waitFor(10, TimeUnit.MINUTES) || process.exitValue() != 0) {
            throw new IllegalStateException(String.join(" ", command) + " failed:\n" + Files.readString(log));
        }
        return (System.nanoTime() - start) / 1_000_000;
    }

    private ObjectNode json() {
        ObjectNode json = figures.json();
        if (json.has(BARE)) {
            double up = json.get(UP).get("median").asDouble();
            json.put(RATIO, up / json.get(BARE).get("median").asDouble());
        }
        return json;
    }
}

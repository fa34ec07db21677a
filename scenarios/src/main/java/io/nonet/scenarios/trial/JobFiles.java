package io.nonet.scenarios.trial;

import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.JobNeeds.Registry;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Prepares several job files to run together. */
final class JobFiles {
    private static final Pattern VARIABLE = Pattern.compile("(?m)^\\s*variable\\s+\"?([\\w-]+)\"?\\s*\\{");
    private static final Pattern VARIABLES = Pattern.compile("(?ms)^variables\\s*\\{(.*?)^}");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?m)^\\s*([\\w-]+)\\s*=");

    private JobFiles() {}

    /** Lets each file accept values for the variables of the others. Nomad still refuses a value for a variable that no file has. */
    static List<JobFile> together(List<JobFile> files) {
        Set<String> all = files.stream().flatMap(JobFiles::variables).collect(Collectors.toCollection(TreeSet::new));
        return files.stream().map(file -> declaring(all, file)).toList();
    }

    private static Stream<String> variables(JobFile file) {
        Stream<MatchResult> inBlocks = VARIABLES.matcher(file.hcl()).results().flatMap(block -> ASSIGNMENT
                .matcher(block.group(1))
                .results());
        return Stream.concat(VARIABLE.matcher(file.hcl()).results(), inBlocks).map(found -> found.group(1));
    }

    private static JobFile declaring(Set<String> names, JobFile file) {
        boolean hasValues = !file.variables().isEmpty() || !file.variableFiles().isEmpty();
        if (!hasValues || file.hcl().stripLeading().startsWith("{")) {
            return file;
        }
        Set<String> own = variables(file).collect(Collectors.toSet());
        // At the end, so that messages have the file's own line numbers.
        String more = names.stream()
                .filter(name -> !own.contains(name))
                .map(name -> "\nvariable \"" + name + "\" {\n  default = null\n}\n")
                .collect(Collectors.joining());
        return new JobFile(
                file.name(), file.hcl() + more, file.path(), file.variables(), file.variableFiles(), file.needs());
    }

    /** Gives the first file the host volumes and the registry of all: each change of these restarts the clients, and undoes the last. */
    static List<JobFile> configuringClientsOnce(List<JobFile> files) {
        Map<String, Path> volumes = new HashMap<>();
        files.forEach(file -> volumes.putAll(file.needs().hostVolumes()));
        Registry none = JobNeeds.NONE.registry();
        Registry registry = files.stream()
                .map(file -> file.needs().registry())
                .filter(given -> !given.equals(none))
                .findFirst()
                .orElse(none);
        return IntStream.range(0, files.size())
                .mapToObj(i -> i == 0 ? with(files.get(i), volumes, registry) : with(files.get(i), Map.of(), none))
                .toList();
    }

    private static JobFile with(JobFile file, Map<String, Path> volumes, Registry registry) {
        JobNeeds own = file.needs();
        return file.withNeeds(new JobNeeds(own.consulKeys(), own.nomadVariables(), volumes, registry, own.dispatch()));
    }
}

package io.nonet.trial.internal.run;

import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.scenarios.workload.JobFile;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets several job files take the same values for their variables. */
public final class SharedVariables {
    private SharedVariables() {}

    /** Returns copies of the files, of which each accepts values for the variables of the others. Nomad still refuses one that no file has. */
    public static List<JobFile> declare(List<JobFile> files) {
        if (files.size() == 1) {
            return files;
        }
        Set<String> all =
                files.stream().flatMap(SharedVariables::variables).collect(Collectors.toCollection(TreeSet::new));
        return files.stream().map(file -> declaring(all, file)).toList();
    }

    private static Stream<String> variables(JobFile file) {
        return HclOutline.variables(file.hcl()).stream();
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
        return JobSource.of(file).withText(file.hcl() + more);
    }
}

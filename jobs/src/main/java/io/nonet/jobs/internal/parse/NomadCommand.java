package io.nonet.jobs.internal.parse;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import io.nonet.jobs.internal.input.ValuesFile;
import io.nonet.jobs.internal.outline.FileScope;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.jobs.internal.outline.ReadFiles;
import io.nonet.junit.internal.FailureWords;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.config.internal.MachineFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs Nomad's command on a machine, to read a job file. No agent is asked. The files are there only for that time, readable by root. */
final class NomadCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Unlike the time-out, this limit does not depend on how busy the host is. */
    private static final int PROCESSOR_SECONDS = 8;

    private static final int KILLED = 137;

    /** Runs a command with the variables on its input. A shell could not export a name with a hyphen. */
    private static final String WITH_ENVIRONMENT =
            "perl -0 -e 'while (<STDIN>) { chomp; ($name, $value) = split /=/, $_, 2; $ENV{$name} = $value } exec @ARGV or die $!' --";

    private final JobFile file;
    private final String fileName;
    private final String folder = "/run/nonet-job-" + UUID.randomUUID();

    private NomadCommand(JobFile file) {
        this.file = file;
        this.fileName =
                file.path().map(path -> String.valueOf(path.getFileName())).orElse("job.nomad");
    }

    /**
     * The job in JSON.
     *
     * @throws JobFileException if the file is wrong
     */
    static String output(Machine machine, JobFile file) {
        List<String> named = ReadFiles.of(file.hcl());
        if (file.path().isEmpty() || named.isEmpty()) {
            return new NomadCommand(file).runAlone(machine);
        }
        Path path = file.path().get();
        FileScope scope = JobSource.of(file).reading().scopeOf(path);
        List<JobFileException> refusals = new ArrayList<>();
        for (Path working : scope.fitting(path, file.hcl())) {
            try {
                return new NomadCommand(file).runIn(machine, path, scope, working);
            } catch (JobFileException e) {
                refusals.add(e);
                // Only Nomad can tell from where a computed path exists.
                if (!named.contains(".")
                        || JobFolder.missingIn(FailureWords.reason(e)).isEmpty()) {
                    throw e;
                }
            }
        }
        throw refusals.get(0);
    }

    private String runAlone(Machine machine) {
        machine.write(machineFiles(Path.of(folder, "job")));
        return outputOf(machine.exec(TIMEOUT, List.of("sh", "-c", "trap 'rm -rf $0' EXIT; sh $0/run", folder)));
    }

    private String runIn(Machine machine, Path path, FileScope scope, Path working) {
        machine.write(machineFiles(Path.of(folder, "job").resolve(scope.root().relativize(working))));
        try {
            return outputOf(new JobFolder(file.name(), path, scope, working, folder + "/job")
                    .run(machine, TIMEOUT, List.of("sh", folder + "/run")));
        } finally {
            machine.exec(TIMEOUT, List.of("rm", "-rf", folder));
        }
    }

    private String outputOf(ExecResult result) {
        if (result.exitCode() == KILLED || result.stderr().contains("fatal error: stack overflow")) {
            throw new JobFileException(file.name() + ": expected a file that Nomad parses with " + PROCESSOR_SECONDS
                    + " s of processor time, found one that is too large, or nested too deeply");
        }
        if (!result.succeeded()) {
            throw new JobFileException(errorMessage(result));
        }
        return result.stdout();
    }

    /** @param working the folder on the machine in which Nomad runs */
    private List<MachineFile> machineFiles(Path working) {
        List<MachineFile> files = new ArrayList<>();
        StringBuilder run = new StringBuilder(
                "cd " + ShellWord.quoted(working.toString()) + " || exit\nulimit -t " + PROCESSOR_SECONDS + "\n");
        // Every user of the host sees the command line, so the values go through the environment.
        Map<String, String> environment = new TreeMap<>(GivenValues.environment(file));
        file.variables().forEach((variable, value) -> environment.put("NOMAD_VAR_" + variable, value));
        StringBuilder entries = new StringBuilder();
        environment.forEach((name, value) -> entries.append(name + "=" + value + "\0"));
        files.add(new MachineFile(folder + "/environment", entries.toString(), 0600));
        files.add(new MachineFile(working + "/" + fileName, file.hcl(), 0600));
        run.append("exec <" + folder + "/environment " + WITH_ENVIRONMENT + " nomad job run -output");
        if (JobSource.of(file).reading().isHcl1()) {
            // It has no variables.
            run.append(" -hcl1 -hcl2-strict=false");
        } else {
            int number = 0;
            for (Path values : file.variableFiles()) {
                // Nomad tells HCL from JSON by the file's extension.
                String copy = copyOf(number++);
                String text = VariableFileText.without(
                        file.variables().keySet(), new ValuesFile(JobFileException::new).text(values));
                files.add(new MachineFile(copy, text, 0600));
                run.append(" -var-file ").append(ShellWord.quoted(copy));
            }
            // Nomad refuses an unknown variable only on the command line.
            undeclared().forEach(variable -> run.append(" -var ").append(ShellWord.quoted(variable + "=")));
        }
        run.append(" -- ").append(ShellWord.quoted(fileName)).append('\n');
        files.add(new MachineFile(folder + "/run", run.toString(), 0600));
        return files;
    }

    private List<String> undeclared() {
        List<String> declared = HclOutline.variables(file.hcl());
        boolean isJson = file.hcl().stripLeading().startsWith("{");
        return file.variables().keySet().stream()
                .filter(name -> !isJson && name.matches("\\p{ASCII}*") && !declared.contains(name))
                .toList();
    }

    private String copyOf(int variableFile) {
        return folder + "/variables-" + variableFile + "/"
                + file.variableFiles().get(variableFile).getFileName();
    }

    /** Nomad's error message, with the user's names for the files. */
    private String errorMessage(ExecResult result) {
        String message = (result.stderr().isBlank() ? result.stdout() : result.stderr())
                .replaceFirst("(?s)^Error getting job struct: (Error parsing job file from [^\\n]*:\\n)?", "")
                .replace("<nil>: ", "")
                .replace(" from env>", ">")
                .strip();
        for (int i = 0; i < file.variableFiles().size(); i++) {
            message = message.replace(copyOf(i), file.variableFiles().get(i).toString());
        }
        String withFileName = Pattern.compile("^" + Pattern.quote(fileName) + ":", Pattern.MULTILINE)
                .matcher(message)
                .replaceAll(Matcher.quoteReplacement(file.name() + ":"));
        String hint = message.contains("no file exists at")
                ? "\nPaths start at the working folder, or at the job file's, and stay within the repository."
                : message.contains("Unset variable")
                        ? "\nSet it with --var NAME=VALUE, --var-file FILE or NOMAD_VAR_NAME."
                        : "";
        return (withFileName.equals(message) ? file.name() + ": " + message : withFileName) + hint;
    }
}

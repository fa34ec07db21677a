package io.nonet.scenarios.workload;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.Machine;
import io.nonet.jobs.internal.outline.ReadFiles;
import io.nonet.topology.config.MachineFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs Nomad's command on a machine, to read a job file. No agent is asked. The files are there only for that time, readable by root. */
final class NomadCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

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
        return new NomadCommand(file).run(machine);
    }

    private String run(Machine machine) {
        machine.write(machineFiles());
        boolean readsFiles =
                file.path().isPresent() && !ReadFiles.of(file.hcl()).isEmpty();
        ExecResult result;
        if (readsFiles) {
            try {
                result = new JobFolder(file.name(), file.path().get(), folder + "/job")
                        .run(machine, TIMEOUT, List.of("sh", folder + "/run"));
            } finally {
                machine.exec(TIMEOUT, List.of("rm", "-rf", folder));
            }
        } else {
            result = machine.exec(TIMEOUT, List.of("sh", "-c", "trap 'rm -rf $0' EXIT; sh $0/run", folder));
        }
        if (!result.succeeded()) {
            throw new JobFileException(errorMessage(result));
        }
        return result.stdout();
    }

    private List<MachineFile> machineFiles() {
        List<MachineFile> files = new ArrayList<>();
        StringBuilder run = new StringBuilder("cd ").append(folder).append("/job || exit\n");
        file.environment()
                .forEach((variable, value) -> run.append("export " + JobFile.quoted(variable + "=" + value) + "\n"));
        files.add(new MachineFile(folder + "/job/" + fileName, file.hcl(), 0600));
        run.append("exec nomad job run -output");
        int number = 0;
        for (Path values : file.variableFiles()) {
            // Nomad tells HCL from JSON by the file's extension.
            String copy = copyOf(number++);
            files.add(new MachineFile(copy, ValuesFile.text(values), 0600));
            run.append(" -var-file ").append(JobFile.quoted(copy));
        }
        file.variables()
                .forEach((variable, value) -> run.append(" -var ").append(JobFile.quoted(variable + "=" + value)));
        run.append(" -- ").append(JobFile.quoted(fileName)).append('\n');
        files.add(new MachineFile(folder + "/run", run.toString(), 0600));
        return files;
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
                .strip();
        for (int i = 0; i < file.variableFiles().size(); i++) {
            message = message.replace(copyOf(i), file.variableFiles().get(i).toString());
        }
        String withFileName = Pattern.compile("^" + Pattern.quote(fileName) + ":", Pattern.MULTILINE)
                .matcher(message)
                .replaceAll(Matcher.quoteReplacement(file.name() + ":"));
        String hint = message.contains("no file exists at")
                ? "\nA job file can only read files in its own folder and below."
                : message.contains("Unset variable")
                        ? "\nSet it with --var NAME=VALUE, --var-file FILE or NOMAD_VAR_NAME."
                        : "";
        return (withFileName.equals(message) ? file.name() + ": " + message : withFileName) + hint;
    }
}

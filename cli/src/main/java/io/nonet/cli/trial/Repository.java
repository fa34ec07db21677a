package io.nonet.cli.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.InputFile;
import io.nonet.cli.command.InputFile.WrongFileException;
import io.nonet.cli.repository.JobEntry;
import io.nonet.cli.repository.JobKey;
import io.nonet.cli.repository.JobsFile;
import io.nonet.cli.repository.Setting;
import io.nonet.jobs.internal.values.SecretValues;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.NearestWord;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** The jobs of {@code nonet.yaml}, with the options of the command line on top of their settings. */
final class Repository {
    private static final Pattern OPTION = Pattern.compile("--([a-z][a-z-]*)");

    /** It works in the folder of the file. */
    final CliContext context;

    final JobsFile file;
    /** Those of the command line. */
    final List<Setting> given;

    final JobOptions options;
    /** It works in the folder of the command. */
    final CliContext ofCommand;

    private Repository(CliContext context, JobsFile file, JobOptions options) {
        this.ofCommand = context;
        this.context = context.in(file.folder());
        this.file = file;
        this.options = options;
        this.given = options.commandLine().getParseResult().matchedOptionsSet().stream()
                .filter(option -> !option.longestName().equals("--config"))
                .filter(options(options.commandLine())::contains)
                .map(Setting::of)
                .toList();
    }

    /**
     * That of the file which the options choose. Empty if there is none, or it has no jobs.
     *
     * @throws WrongFileException if its jobs are wrong
     */
    static Optional<Repository> find(CliContext context, JobOptions options) {
        // Errors in a file that only describes a cluster count only once that is needed.
        return options.cluster
                .path(context)
                .filter(path -> Files.isRegularFile(path)
                        && Pattern.compile("\\bjobs[\"']?\\s*:")
                                .matcher(InputFile.text(path))
                                .find())
                .map(path -> JobsFile.read(
                        path, TryOutput.shown(path.toString(), context.workingDirectory()), keys(context)))
                .filter(file -> !file.jobs().isEmpty())
                .map(file -> new Repository(context, file, options));
    }

    /** One for each option about a job. */
    static List<JobKey> keys(CliContext context) {
        return options(new TryCommand().toCommandLine(context)).stream()
                .filter(option -> !JobOptions.OF_THE_RUN.contains(option.longestName()))
                .map(JobKey::of)
                .toList();
    }

    private static List<OptionSpec> options(CommandLine line) {
        return requireNonNull(line.getCommandSpec().mixins().get("job")).options();
    }

    boolean hasAll(List<String> names) {
        return file.jobs().stream().map(JobEntry::name).toList().containsAll(names);
    }

    /** Refuses arguments that are neither all jobs nor all files. */
    void requireFiles(List<String> arguments) {
        List<String> names = file.jobs().stream().map(JobEntry::name).toList();
        List<String> unknown = arguments.stream()
                .filter(argument -> !isFile(ofCommand, argument))
                .toList();
        if (!unknown.isEmpty()) {
            String first = unknown.stream()
                    .filter(one -> !names.contains(one))
                    .findFirst()
                    .orElse(unknown.get(0));
            throw options.wrong(
                    names.contains(first)
                            ? "expected either files or the names of jobs, found the job " + first + " among files"
                            : "there is no file '" + first + "', and " + file.name() + " has no such job"
                                    + NearestWord.to(first, names)
                                            .map(meant -> "; did you mean " + meant + "?")
                                            .orElse(""));
        }
    }

    static boolean isFile(CliContext context, String argument) {
        try {
            return argument.equals(JobPaths.INPUT.toString())
                    || Files.exists(context.workingDirectory().resolve(argument));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** The texts to hide for the values that any job takes from the environment or from a file. */
    List<String> secrets() {
        return SecretValues.toHide(file.jobs().stream()
                .flatMap(job -> job.valuesFromElsewhere(context.environment()).stream())
                .distinct()
                .toList());
    }

    /** A file on the command line runs without the settings of its job. This says how to get those. */
    void tellOfNames(List<Path> files) {
        List<Path> paths = files.stream()
                .map(path -> ofCommand.workingDirectory().resolve(path).normalize())
                .toList();
        file.jobs().stream()
                .filter(job -> !Collections.disjoint(job.files(), paths))
                .findFirst()
                .ifPresent(job -> context.terminal()
                        .say("nonet: a file runs without its settings in " + file.name()
                                + "; for those, name its job: ./nonet try "
                                + HumanText.commandLine(List.of(job.name()))));
    }

    /**
     * Checks the topology, and the values of all jobs as the command line would.
     *
     * @throws WrongFileException with the line of the first that is wrong
     */
    void requireValid() {
        var unused = options.cluster.inFile(ofCommand);
        for (JobEntry job : file.jobs()) {
            try {
                parse(RepositoryJob.withoutIdleKeys(job, false).argumentsToCheck())
                        .requireValid(context);
            } catch (WrongFileException expected) {
                // A missing file fails only its job.
            } catch (ParameterException | JobFileException e) {
                String problem = String.valueOf(e.getMessage());
                Optional<Setting> setting = OPTION.matcher(problem)
                        .results()
                        .flatMap(option -> Stream.ofNullable(job.settings().get(option.group(1))))
                        .findFirst();
                throw file.wrong(
                        setting.map(Setting::line).orElse(job.line()),
                        "job " + job.name() + ": "
                                + problem.replaceFirst("^(?:Invalid value for option ')?--([a-z-]+)'?", "$1"));
            }
        }
    }

    /** The options of one job. */
    JobOptions parse(List<String> arguments) {
        TryCommand command = new TryCommand();
        command.toCommandLine(context).setExpandAtFiles(false).parseArgs(arguments.toArray(String[]::new));
        command.job.cluster.useFileOf(options.cluster);
        return command.job;
    }

    /** The command line that tries one job again. It leaves out the values that may be secret. */
    String command(JobEntry job, long seed) {
        List<String> words =
                new ArrayList<>(List.of(job.name(), "--config", file.path().toString(), "--seed", Long.toString(seed)));
        given.stream()
                .filter(setting -> !setting.key().name().equals("seed"))
                .forEach(setting -> words.addAll(setting.shownArguments()));
        return "./nonet try " + HumanText.commandLine(words);
    }
}

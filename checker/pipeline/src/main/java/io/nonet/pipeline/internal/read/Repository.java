package io.nonet.pipeline.internal.read;

import io.nonet.cli.internal.host.ErrorKind;
import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.jobs.internal.outline.FileScope;
import io.nonet.jobs.internal.outline.Reading;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Redaction;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.repository.ChangedJobs;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.repository.Render;
import io.nonet.pipeline.internal.request.JobSettings;
import io.nonet.pipeline.internal.request.RequestReader;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.git.Git;
import io.nonet.trial.internal.git.OldFiles;
import io.nonet.trial.internal.run.TrialRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Some jobs of {@code nonet.yaml}, with the options of the command line on top of their settings.
 *
 * @param host in the folder of that file
 * @param topology that of the command line, which has read the file
 * @param given the settings of the command line
 * @param dropped those of the jobs that the file has lost, each with the text of its finding
 * @param changed by {@code --changed}, else by what is not committed; empty outside of Git
 * @param isGate whether {@code --changed} was given, so that each change must be checked
 * @param secrets the texts that all jobs hide
 * @param notes why other jobs are left out
 * @param renders whether render commands run
 */
public record Repository(
        Host host,
        Frontend frontend,
        JobsFile file,
        TopologyChoice topology,
        Settings given,
        List<JobEntry> jobs,
        Map<JobEntry, String> dropped,
        Optional<ChangedJobs> changed,
        boolean isGate,
        Hidden<List<String>> secrets,
        List<String> notes,
        boolean isDryRun,
        boolean renders)
        implements JobList {
    public Repository {
        jobs = List.copyOf(jobs);
        dropped = Map.copyOf(dropped);
        notes = List.copyOf(notes);
    }

    /**
     * The file that the options choose. Empty if there is none, or it has no entries for jobs.
     *
     * @throws WrongFileException if its jobs are wrong
     */
    public static Optional<JobsFile> find(Host host, TopologyChoice topology) {
        // Errors in a file that only describes a cluster count only once that is needed.
        return topology.path()
                .filter(path -> Files.isRegularFile(path)
                        && Pattern.compile("\\bjobs[\"']?\\s*:")
                                .matcher(InputFile.text(path))
                                .find())
                .map(path -> JobsFile.read(path, host.shown(path.toString()), TrialKeys.IN_FILE))
                .filter(file -> !file.jobs().isEmpty() || !file.emptyPatterns().isEmpty());
    }

    /**
     * Checks the values of all jobs as those of the command line are.
     *
     * @throws WrongFileException with the line of the first that is wrong
     */
    public static void requireValid(JobsFile file, RequestReader requests) {
        for (JobEntry job : file.jobs()) {
            try {
                Settings settings = RequestReader.atDepth(job.settings(), false);
                var _ = RequestReader.selection(settings);
                requests.requireValid(settings);
            } catch (WrongFileException expected) {
                // A missing file fails only its job.
            } catch (WrongSettingException e) {
                int line = Optional.ofNullable(job.settings().byName().get(e.key()))
                        .map(Setting::line)
                        .orElse(job.line());
                throw file.wrong(
                        line,
                        "job " + job.name() + ": " + FailureWords.reason(e).replaceFirst("^--", ""));
            }
        }
    }

    @Override
    public ReadJob read(JobEntry entry, OldFiles git) {
        String whyDropped = dropped.get(entry);
        if (whyDropped != null) {
            throw new Refusal(FindingType.CHANGE_NOT_CHECKED, whyDropped);
        }
        try {
            return readOrThrow(entry, git);
        } catch (Refusal e) {
            throw e;
        } catch (RuntimeException e) {
            throw switch (ErrorKind.of(e)) {
                case WRONG_INPUT ->
                    new Refusal(
                            FindingType.CANNOT_RUN, Redaction.of(secrets.get()).apply(FailureWords.reason(e)));
                case UNSUPPORTED -> new Refusal(FindingType.UNSUPPORTED, e);
                default -> e;
            };
        }
    }

    /** Whether a job is left out, since its command must not run. */
    public boolean passesOver(JobEntry entry) {
        return entry.render().isPresent()
                && !renders
                && !dropped.containsKey(entry)
                && entry.files().stream().allMatch(path -> lack(path).isEmpty());
    }

    /** Whether the run is green only if it gets to the end of this job. */
    public boolean mustCheck(JobEntry entry) {
        if (!isGate) {
            // An edit that is not committed is a change, too, unless the entry is as new.
            return !passesOver(entry)
                    && changed.filter(known -> known.before(entry).isPresent() && known.hasChangedFiles(entry))
                            .isPresent();
        }
        // A wrong setting is a finding of its own, unless any text is accepted.
        boolean acceptsAny = entry.accepted().stream()
                .anyMatch(one -> one.text().isEmpty() && one.against().isEmpty());
        ChangedJobs known = changed.orElseThrow();
        return passesOver(entry) || known.hasChangedFiles(entry) || (acceptsAny && known.hasChangedSettings(entry));
    }

    private ReadJob readOrThrow(JobEntry entry, OldFiles git) {
        requireFiles(entry);
        List<String> notChecked = new ArrayList<>();
        Settings settings = usedSettings(entry, notChecked);
        settings.text(TrialKeys.CHECK).ifPresent(command -> say(entry, "will run as its check: " + command));
        if (settings.isOn(JobCluster.ALLOW_PRIVILEGED)) {
            say(entry, "may run privileged tasks, which reach this host's kernel");
        }
        TopologyChoice choice = topology.with(settings);
        List<JobFile> files = entry.files().stream()
                .map(path -> JobSettings.apply(
                        settings,
                        JobSource.of(
                                        entry.render().isPresent()
                                                ? render(entry, path, settings)
                                                : JobPaths.read(path, shown(path)))
                                .withReading(readingOf(path))))
                .map(choice::mark)
                .toList();
        TrialRequest request = request(settings, files, git)
                .foundInFolder(files.stream().map(JobFile::name).collect(Collectors.toSet()))
                .secrets(secrets.get())
                .build();
        return new ReadJob(entry, request, ClusterChoice.of(host, frontend, settings, choice), notChecked);
    }

    private TrialRequest.Builder request(Settings settings, List<JobFile> files, OldFiles git) {
        try {
            var _ = RequestReader.selection(settings);
            return new RequestReader(host, frontend)
                    .of(settings, files)
                    .oldFiles(new OldVersion(host, frontend, git).read(settings, files));
        } catch (JobFileException | WrongFileException | WrongSettingException e) {
            // A dry run does not show that.
            throw new Refusal(FindingType.NOT_STARTED, FailureWords.reason(e));
        }
    }

    /** If a path means a file in several folders, one that has changed is checked. */
    Reading readingOf(Path jobFile) {
        FileScope scope = FileScope.of(jobFile, host.folder());
        return Reading.USUAL
                .in(changed.map(known -> scope.preferring(InputFile.textOrNothing(jobFile), known.changes()::has))
                        .orElse(scope))
                .hiding(secrets.get());
    }

    /** Stand-ins make up a file that a job reads, but must not hide that a change has removed it. */
    private Optional<String> lack(Path jobFile) {
        return Files.exists(jobFile)
                ? changed.flatMap(known ->
                                known.changes().removedButReadBy(jobFile, FileScope.of(jobFile, host.folder())))
                        .map(removed -> shown(jobFile) + " reads " + shown(removed) + ", which was removed.")
                : Optional.of(shown(jobFile) + ": no such job file");
    }

    private void requireFiles(JobEntry entry) {
        for (Path path : entry.files()) {
            lack(path).ifPresent(problem -> {
                throw new Refusal(FindingType.CANNOT_RUN, problem);
            });
        }
        if (entry.files().size() > JobPaths.MOST_JOBS) {
            throw new Refusal(
                    FindingType.CANNOT_RUN,
                    "Expected at most " + JobPaths.MOST_JOBS + " files that run together, found "
                            + entry.files().size());
        }
    }

    /** @param notChecked gets what is left out */
    private Settings usedSettings(JobEntry entry, List<String> notChecked) {
        Settings settings = RequestReader.atDepth(entry.resolved(host.environment()), isDryRun);
        TrialKeys.NEED_DISTURBANCE.stream()
                .filter(key -> entry.settings().has(key) && !settings.has(key))
                .forEach(key -> notChecked.add("its key " + key.name() + ", since nothing disturbed the job"));
        Optional<String> whyNoRelease = settings.text(TrialKeys.FROM).flatMap(from -> whyNoRelease(entry, from));
        whyNoRelease.ifPresent(why -> notChecked.add("the release from its old version: " + why));
        return whyNoRelease.isPresent() ? settings.without(List.of(TrialKeys.FROM)) : settings;
    }

    /** One revision is named for all jobs, and so also for those that are new. */
    private Optional<String> whyNoRelease(JobEntry job, String from) {
        Git git = new Git(host.folder(), Map.of());
        if (!git.run("rev-parse", "--verify", "--quiet", "--end-of-options", from + "^{commit}")
                .hasSucceeded()) {
            return Optional.empty();
        }
        if (job.render().isPresent()) {
            return Optional.of("Nonet renders no templates of another revision");
        }
        return job.files().stream()
                .map(this::shown)
                .filter(name -> !git.run("cat-file", "-e", "--end-of-options", from + ":./" + name)
                        .hasSucceeded())
                .findFirst()
                .map(name -> from + " has no file " + name);
    }

    private JobFile render(JobEntry entry, Path template, Settings settings) {
        String command = entry.render().orElseThrow();
        say(entry, "renders " + shown(template) + " with: " + command);
        try {
            return Render.run(command, host.folder(), shown(template));
        } catch (Render.FailedException e) {
            // The command has the environment, and so the secrets of all jobs.
            String reason = GivenValues.hide(JobSettings.apply(settings, new JobFile("", "")), FailureWords.reason(e));
            throw new Refusal(
                    FindingType.RENDER_FAILED, Redaction.of(secrets.get()).apply(reason));
        }
    }

    private String shown(Path path) {
        return host.folder().relativize(path).toString();
    }

    void say(JobEntry entry, String words) {
        host.say("nonet: job " + VisibleText.of(entry.name()) + " " + words);
    }

    @Override
    public List<String> words(ReadJob job, Topology launched) {
        Settings all = given.with(RunKeys.SEED, Long.toString(job.request().seed()));
        return Stream.concat(
                        Stream.of(job.entry().name(), "--config", file.path().toString()),
                        all.words(all.all().stream().map(Setting::key).toList()).stream())
                .toList();
    }
}

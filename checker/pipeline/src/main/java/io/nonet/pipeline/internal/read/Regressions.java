package io.nonet.pipeline.internal.read;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.cli.internal.settings.Setting.Given;
import io.nonet.cli.internal.settings.Setting.Source;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.jobs.internal.mistakes.References;
import io.nonet.jobs.internal.outline.FileScope;
import io.nonet.jobs.internal.outline.ReadFiles;
import io.nonet.jobs.internal.outline.Reading;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.standin.PlaceholderTexts;
import io.nonet.pipeline.internal.repository.ChangedJobs;
import io.nonet.pipeline.internal.repository.Changes;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.repository.Render;
import io.nonet.pipeline.internal.request.JobSettings;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.git.OldFiles;
import io.nonet.trial.internal.run.SharedVariables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Compares a changed job with its version in the base revision, so that Nonet's placeholders and tolerances do not hide something that the
 * change has removed.
 *
 * <p>Placeholders stand in for what a job has always lacked, and for the variables, keys and secrets that it newly asks for. A newly read
 * file may be missing if Git ignores it. A new job in HCL 1 passes if a file of the base runs Nomad with {@code -hcl1}. Without
 * {@code --changed}, the base is {@code HEAD}.
 *
 * <p>The comparison may run the base's {@code render} in a copy of the base, which lacks the files that Git ignores. If that fails, it
 * compares only the files.
 */
public final class Regressions {
    private final Repository repository;
    private final ChangedJobs changed;
    private final Changes changes;
    private final JobEntry entry;
    private final OldFiles git;
    private final Function<JobFile, AdaptedJob> parser;

    private Regressions(Repository repository, JobEntry entry, OldFiles git, Function<JobFile, AdaptedJob> parser) {
        this.git = git;
        this.repository = repository;
        this.changed = repository.changed().orElseThrow();
        this.changes = changed.changes();
        this.entry = entry;
        this.parser = parser;
    }

    /** What is compared of a job. */
    private record Version(boolean isHcl1, List<Inputs> inputs, List<String> unsetPorts) {
        Version(AdaptedJob job) {
            this(
                    job.substitutes().madeUp().contains(PlaceholderTexts.HCL1),
                    Inputs.of(job),
                    References.withoutValue(job.substitutes().notChecked()));
        }
    }

    /** A sentence for each. None if the job cannot be parsed, which is a finding of its own. */
    public static List<String> of(
            Repository repository, ReadJob job, OldFiles git, Function<JobFile, AdaptedJob> parser) {
        if (!repository.isGate()
                && repository
                        .changed()
                        .filter(known -> known.hasChangedFiles(job.entry()))
                        .isEmpty()) {
            return List.of();
        }
        Regressions search = new Regressions(repository, job.entry(), git, parser);
        List<JobFile> files = SharedVariables.declare(job.request().files());
        List<String> found = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            JobFile file = files.get(i);
            try {
                search.of(job.entry().files().get(i), parser.apply(file))
                        .forEach(words -> found.add(GivenValues.hide(file, file.name() + ": " + words + ".")));
            } catch (JobFileException e) {
                return List.of();
            }
        }
        return List.copyOf(found);
    }

    /** @param path its file, or its template */
    private List<String> of(Path path, AdaptedJob job) {
        Optional<String> oldText = changes.oldText(changes.former(path));
        // Outside of a gate a file that was never committed is no change: nonet init has just described it.
        if (oldText.isEmpty() && !repository.isGate()) {
            return List.of();
        }
        List<String> found = new ArrayList<>(lostFiles(path, oldText.orElse(""), job));
        Version now = new Version(job);
        if (!now.isHcl1()
                && now.unsetPorts().isEmpty()
                && now.inputs().stream().allMatch(kind -> kind.lacking().isEmpty())) {
            return List.copyOf(found);
        }
        Optional<Version> old = oldText.isEmpty() ? Optional.empty() : before(path);
        if (now.isHcl1()
                && old.map(one -> !one.isHcl1()).orElseGet(() -> oldText.isEmpty() && !changes.baseUsesHcl1())) {
            found.add("it needs " + PlaceholderTexts.HCL1 + ". Run nomad job validate to see why");
        }
        List<Inputs> former = old.map(Version::inputs).orElse(List.of());
        List<String> given = former.isEmpty() ? List.of() : givenByTerraform(path);
        for (int kind = 0; kind < former.size(); kind++) {
            found.addAll(now.inputs().get(kind).with(given).lostSince(former.get(kind)));
        }
        // Unlike a new key or secret, a port can only come from the file itself.
        if (old.isPresent() || oldText.isEmpty()) {
            for (String variable : now.unsetPorts()) {
                String lack = "it lacks the port of " + variable;
                if (old.stream().noneMatch(one -> one.unsetPorts().contains(variable))
                        && found.stream().noneMatch(text -> text.startsWith(lack + " "))) {
                    found.add(lack);
                }
            }
        }
        return List.copyOf(found);
    }

    /** The variables that all resources of this file have, in the words of {@link Inputs}. */
    private List<String> givenByTerraform(Path path) {
        return changed.terraform().resources(path).stream()
                .map(resource -> resource.variables().keySet().stream()
                        .map(PlaceholderTexts::variable)
                        .toList())
                .reduce((some, others) -> some.stream().filter(others::contains).toList())
                .orElse(List.of());
    }

    /** A repository has all files of its jobs, except those that it ignores. */
    private List<String> lostFiles(Path path, String oldText, AdaptedJob job) {
        List<String> added = new ArrayList<>(ReadFiles.of(InputFile.textOrNothing(path)));
        added.removeAll(ReadFiles.of(oldText));
        FileScope scope = JobSource.of(job.file()).reading().scopeOf(path);
        FileScope formerScope =
                FileScope.of(changes.former(path), repository.host().folder());
        List<String> found = new ArrayList<>();
        for (String named : ReadFiles.of(job.file().hcl())) {
            if (job.substitutes().madeUp().contains(GivenValues.hide(job.file(), PlaceholderTexts.file(named)))) {
                boolean wasThere =
                        formerScope.bindings(named).stream().anyMatch(one -> changes.has(one) || Files.exists(one));
                if (wasThere
                        || (added.contains(named)
                                && scope.bindings(named).stream().noneMatch(changes::ignores))) {
                    found.add("it reads \"" + named + "\", which does not exist");
                }
            }
        }
        return found;
    }

    /** The job of that file in the base, with the settings that it had there. Empty if it could not be read then. */
    private Optional<Version> before(Path path) {
        JobEntry old = changed.before(entry)
                .map(one -> one.with(repository.given().all()))
                .orElse(entry);
        if (old.render().isPresent() && !repository.renders()) {
            return Optional.empty();
        }
        try {
            Reading reading = repository.readingOf(changes.former(path));
            FileScope scope = reading.scopeOf(path);
            Path tree = git.tree(changes.base(), scope.root());
            UnaryOperator<Path> inTree = file -> tree.resolve(scope.root().relativize(changes.former(file)));
            // The tree lacks the files that Git ignores.
            Settings settings = withFiles(
                    old.resolved(repository.host().environment()),
                    file -> changes.has(file) ? inTree.apply(file) : file);
            Path folder = inTree.apply(repository.host().folder());
            List<JobFile> files = Stream.concat(Stream.of(path), old.files().stream())
                    .map(inTree)
                    .distinct()
                    .map(one -> old.render()
                            .map(command -> render(command, folder, one))
                            .orElseGet(() -> JobFile.read(one)))
                    .map(one -> JobSettings.apply(
                            settings,
                            JobSource.of(one)
                                    .withReading(reading.in(scope.in(tree)).asOldVersion())))
                    .toList();
            return Optional.of(
                    new Version(parser.apply(SharedVariables.declare(files).get(0))));
        } catch (JobFileException | WrongFileException | WrongSettingException | Render.FailedException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One at a time, as those of the change: the commands share the copy of the base, and may write there. */
    private JobFile render(String command, Path folder, Path template) {
        String name = folder.relativize(template).toString();
        synchronized (git) {
            repository.say(entry, "renders " + name + " as it was before the change, with: " + command);
            return Render.run(command, folder, name);
        }
    }

    private static Settings withFiles(Settings settings, UnaryOperator<Path> other) {
        UnaryOperator<Given> moved = given -> given.text().isEmpty()
                ? given
                : new Given(
                        given.name(),
                        Source.TEXT,
                        other.apply(Path.of(given.text()).toAbsolutePath()).toString());
        return Settings.NONE.with(settings.all().stream()
                .map(one -> one.key().isPath()
                        ? new Setting(
                                one.key(),
                                one.line(),
                                one.values().stream().map(moved).toList())
                        : one)
                .toList());
    }
}

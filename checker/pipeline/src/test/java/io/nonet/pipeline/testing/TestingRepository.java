package io.nonet.pipeline.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.pipeline.internal.read.JobFilter;
import io.nonet.pipeline.internal.read.ReadJob;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.trial.internal.git.Git;
import io.nonet.trial.internal.git.Git.Answer;
import io.nonet.trial.internal.git.OldFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A folder with a {@code nonet.yaml}, on a computer where Docker does not answer. */
public class TestingRepository {
    public final Map<String, String> environment = new HashMap<>();
    public final List<String> messages = new ArrayList<>();
    public final Path folder;

    public TestingRepository(Path folder) {
        try {
            this.folder = folder.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void write(String name, String text) {
        try {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a small job into each file. */
    public void jobs(String... names) {
        Stream.of(names).forEach(name -> write(name, "job \"j\" {\n}\n"));
    }

    public void git(String... arguments) {
        Answer answer = new Git(folder, Map.of("GIT_CONFIG_GLOBAL", "/dev/null"))
                .run(Stream.concat(
                                Stream.of("-c", "user.name=Test", "-c", "user.email=test@example.com"),
                                Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(answer.hasSucceeded()).as(answer.complaint()).isTrue();
    }

    public void commit() {
        git("init", "--quiet");
        git("add", ".");
        git("commit", "--quiet", "--message=all");
    }

    /** The first job, read. */
    public static ReadJob first(Repository jobs) {
        try (OldFiles git = new OldFiles()) {
            return jobs.read(jobs.jobs().get(0), git);
        }
    }

    public Repository all() {
        return allWith(Settings.NONE);
    }

    public Repository allWith(Settings given) {
        return choose(Optional.empty(), given);
    }

    public Repository changedSince(String revision) {
        return choose(Optional.of(revision), Settings.NONE);
    }

    public List<String> namesChangedSince(String revision) {
        return changedSince(revision).jobs().stream().map(JobEntry::name).toList();
    }

    private Repository choose(Optional<String> revision, Settings given) {
        Host host = new Host(
                folder,
                environment,
                Clock.systemUTC(),
                () -> {
                    throw new EnvironmentUnusableException("No engine.", "Start one.");
                },
                messages::add);
        TopologyChoice topology = new TopologyChoice(host, given);
        return new JobFilter(List.of(), revision, Optional.empty(), false, false)
                .choose(
                        host,
                        new TestingFrontend(),
                        Repository.find(host, topology).orElseThrow(),
                        topology,
                        given);
    }
}

package io.nonet.jobs.internal.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes a job so that it runs the user's own jar or image in place of the one that its file names. For one use. */
final class Replacements {
    /** Options may also stand in the source. */
    private static final Pattern KEPT_PARAMETER = Pattern.compile("(?<=[?&])(archive|filename)=[^&#]*");

    /** Each in words, for the verdict. */
    final List<String> changes = new ArrayList<>();

    private final JobFile file;
    private final JobModel job;
    private final JobEditor editor;

    Replacements(JobFile file, JobSpec spec) {
        this.file = file;
        this.job = JobReader.read(spec);
        this.editor = new JobEditor(spec);
    }

    /** @throws JobFileException if a name fits several things, or no image. An artifact may be meant for another job */
    JobSpec apply() {
        new TreeMap<>(JobSource.of(file).builds().artifacts()).forEach(this::replaceArtifact);
        new TreeMap<>(JobSource.of(file).builds().images()).forEach(this::replaceImage);
        return editor.spec();
    }

    private void replaceArtifact(String part, Path own) {
        List<TaskBlock.Artifact> artifacts =
                job.tasks().stream().flatMap(task -> task.artifacts().stream()).toList();
        Optional<String> chosen = choose(part, artifacts.stream().map(TaskBlock.Artifact::fileName))
                .or(() -> choose(
                        part,
                        artifacts.stream().filter(TaskBlock.Artifact::isFile).map(TaskBlock.Artifact::destination)));
        if (chosen.isEmpty()) {
            addJar(part, own);
            return;
        }
        String folder = ArtifactServer.folderUrl(own);
        for (TaskBlock.Artifact artifact : artifacts) {
            if (artifact.fileName().equals(chosen.get())
                    || artifact.destination().equals(chosen.get())) {
                String query = KEPT_PARAMETER
                        .matcher(artifact.source().get())
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining("&"));
                String source = folder + artifact.fileName() + (query.isEmpty() ? "" : "?" + query);
                ObjectNode block = editor.at(artifact.origin()).put("GetterSource", source);
                block.remove("GetterHeaders");
                // The others are its checksum, and credentials.
                editor.in(artifact.origin(), "GetterOptions").forEach(options -> options.retain("archive", "filename"));
            }
        }
        changes.add("your file " + own.getFileName() + " in place of the artifact " + chosen.get());
    }

    private void addJar(String part, Path own) {
        List<TaskBlock> tasks = job.tasks().stream()
                .filter(task -> task.driver().equals(JavaDriver.NAME))
                .toList();
        choose(part, tasks.stream().map(this::jarPath).filter(path -> !path.isEmpty()))
                .ifPresent(path -> {
                    String source = ArtifactServer.folderUrl(own) + "application.jar";
                    tasks.stream()
                            .filter(task -> jarPath(task).equals(path))
                            .forEach(task -> editor.at(task.origin())
                                    .withArrayProperty("Artifacts")
                                    .addObject()
                                    .put("GetterSource", source)
                                    .put("GetterMode", "file")
                                    .put("RelativeDest", Mounts.inTask(path)));
                    changes.add("your file " + own.getFileName() + " as " + path);
                });
    }

    private String jarPath(TaskBlock task) {
        return editor.at(task.origin()).at("/Config/jar_path").asText();
    }

    private void replaceImage(String part, String own) {
        List<String> images = job.tasks().stream()
                .flatMap(task -> TaskImages.of(task).stream())
                .distinct()
                .toList();
        String chosen = choose(part, images.stream())
                .orElseThrow(() -> refusal("no image has '" + part + "' in its name; it has " + images));
        job.tasks().stream()
                .filter(task -> TaskImages.of(task).equals(Optional.of(chosen)))
                .forEach(task -> editor.at(task.settings().get().origin())
                        .put("image", own)
                        .remove("auth"));
        changes.add("your image " + own + " in place of " + chosen);
    }

    /** The name that is this text, or else the only one that has it. */
    private Optional<String> choose(String part, Stream<String> names) {
        List<String> fitting =
                names.filter(name -> name.contains(part)).distinct().toList();
        if (fitting.contains(part)) {
            return Optional.of(part);
        }
        if (fitting.size() > 1) {
            throw refusal("'" + part + "' fits " + String.join(" and ", fitting) + "; give more of the name");
        }
        return fitting.stream().findFirst();
    }

    private JobFileException refusal(String problem) {
        return new JobFileException(GivenValues.hide(file, file.name() + ": " + problem));
    }
}

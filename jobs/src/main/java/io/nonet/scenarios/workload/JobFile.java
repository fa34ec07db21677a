package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;

import io.nonet.jobs.internal.input.Maps;
import io.nonet.jobs.internal.input.ParserLimits;
import io.nonet.jobs.internal.input.ValuesFile;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Utf8;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A job file: HCL, or the JSON that {@code nomad job run -output} prints. Immutable.
 */
public class JobFile {

    /** A file is held in memory while it is copied. */
    private static final long MOST_MEGABYTES = 500;

    private final String name;
    private final String hcl;
    private final Optional<Path> path;
    private final Map<String, String> variables;
    private final List<Path> variableFiles;
    private final JobNeeds needs;
    private final Map<String, Path> artifacts;
    private final Map<String, String> images;

    protected JobFile(
            String name,
            String hcl,
            Optional<Path> path,
            Map<String, String> variables,
            List<Path> variableFiles,
            JobNeeds needs,
            Map<String, Path> artifacts,
            Map<String, String> images) {
        this.name = requireNonNull(name, "name");
        this.hcl = requireNonNull(hcl, "hcl");
        this.path = requireNonNull(path, "path");
        this.variables = Map.copyOf(variables);
        this.variableFiles = List.copyOf(variableFiles);
        this.needs = requireNonNull(needs, "needs");
        this.artifacts = Map.copyOf(artifacts);
        this.images = Map.copyOf(images);
    }

    private JobFile(String name, String hcl, Optional<Path> path) {
        this(name, hcl, path, Map.of(), List.of(), JobNeeds.NONE, Map.of(), Map.of());
    }

    /** A job file without variables and functions that read files. */
    public JobFile(String name, String hcl) {
        this(name, hcl, Optional.empty());
    }

    /**
     * Reads a user's job file. It may call {@code file()} and similar functions for files in its Git repository, or else in the working folder or its own. Variables such as
     * {@code NOMAD_VAR_count=2} are taken from the environment.
     *
     * @throws JobFileException if the file is missing, empty or not in UTF-8, has more than 8 MB, or is a pipe, which could not be read a second time;
     *     or if Gradle runs the test, and would skip it after a change of the file
     */
    public static JobFile read(Path file) {
        if (Files.isDirectory(file)) {
            throw new JobFileException("'" + file + "': expected a job file in HCL, found a folder");
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new JobFileException(
                    "'" + file + "': expected a job file in HCL, found a pipe or a device, which can be"
                            + " read only once; save it to a file first");
        }
        try {
            new ParserLimits(JobFileException::new).requireSize(file.toString(), Files.size(file));
            GradleInputs.require(file);
            String hcl = new ValuesFile(JobFileException::new)
                    .asNomadReads(file.toString(), Utf8.decode(Files.readAllBytes(file)));
            if (hcl.isBlank()) {
                throw new JobFileException(file + ": expected a job in HCL, found an empty file");
            }
            return new JobFile(file.toString(), hcl, Optional.of(file.toAbsolutePath()));
        } catch (NoSuchFileException e) {
            throw new JobFileException(file + ": no such job file", e);
        } catch (CharConversionException e) {
            throw new JobFileException(file + ": " + FileErrors.reason(e), e);
        } catch (IOException e) {
            throw new JobFileException("Cannot read the job file " + file + ": " + FileErrors.reason(e), e);
        }
    }

    /**
     * Reads a job file from a stream, such as standard input. As for {@link #read(Path)}, with the files in a folder.
     *
     * @param name for messages
     * @throws JobFileException if it is empty, not in UTF-8, or has more than 8 MB
     */
    public static JobFile read(String name, InputStream stream, Path folder) {
        try {
            byte[] bytes = stream.readNBytes(ParserLimits.LARGEST + 1);
            new ParserLimits(JobFileException::new).requireSize(name, bytes.length);
            String hcl = new ValuesFile(JobFileException::new).asNomadReads(name, Utf8.decode(bytes));
            if (hcl.isBlank()) {
                throw new JobFileException(name + ": expected a job in HCL or JSON, found nothing");
            }
            return new JobFile(name, hcl, Optional.of(folder.toAbsolutePath().resolve(".input.nomad")));
        } catch (IOException e) {
            throw new JobFileException("Cannot read " + name + ": " + FileErrors.reason(e), e);
        }
    }

    /** A copy with a value for a variable, as with {@code nomad job run -var}. */
    public JobFile withVariable(String variable, String value) {
        Map<String, String> more = new HashMap<>(variables);
        more.put(variable, value);
        return changedTo(new JobFile(name, hcl, path, more, variableFiles, needs, artifacts, images));
    }

    /** A copy with a file of variables, as with {@code nomad job run -var-file}. */
    public JobFile withVariableFile(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new JobFileException(file + ": no such variable file");
        }
        new ParserLimits(JobFileException::new)
                .requireDepth(
                        file.toString(),
                        new ValuesFile(JobFileException::new)
                                .asNomadReads(file.toString(), new ValuesFile(JobFileException::new).asSaved(file)));
        List<Path> more = new ArrayList<>(variableFiles);
        more.add(file.toAbsolutePath());
        return changedTo(new JobFile(name, hcl, path, variables, more, needs, artifacts, images));
    }

    /**
     * A copy whose tasks download a file of yours, such as the jar that the build has just made, in place of an {@code artifact}. The
     * file keeps the artifact's name and destination. A task of the driver {@code java} that has no such artifact gets it at its {@code jar_path}.
     *
     * @param artifact a part of the file name in the artifact's {@code source}, such as {@code orders} for {@code orders-1.4.jar}
     * @throws JobFileException if there is no such file, or it has more than 500 MB
     */
    public JobFile withArtifact(String artifact, Path file) {
        requireUsable(file);
        return changedTo(new JobFile(
                name,
                hcl,
                path,
                variables,
                variableFiles,
                needs,
                Maps.merged(artifacts, Map.of(artifact, file.toAbsolutePath())),
                images));
    }

    /**
     * A copy whose tasks run an image of your Docker engine in place of one that the file names.
     *
     * @param image a part of the name in the file, such as {@code orders} for {@code registry.example/orders:1.4}
     */
    public JobFile withImage(String image, String own) {
        return changedTo(new JobFile(
                name, hcl, path, variables, variableFiles, needs, artifacts, Maps.merged(images, Map.of(image, own))));
    }

    public JobFile withNeeds(JobNeeds newNeeds) {
        return changedTo(new JobFile(name, hcl, path, variables, variableFiles, newNeeds, artifacts, images));
    }

    /** The file's name in messages, such as its path. */
    public String name() {
        return name;
    }

    /** The file's text. */
    public String hcl() {
        return hcl;
    }

    /** Returns its absolute path; empty unless the file was {@linkplain #read read}. */
    public Optional<Path> path() {
        return path;
    }

    /** The values that were given as by {@code -var}. */
    public Map<String, String> variables() {
        return variables;
    }

    /** The files that were given as by {@code -var-file}, in their order. */
    public List<Path> variableFiles() {
        return variableFiles;
    }

    /** What the job needs in the cluster. */
    public JobNeeds needs() {
        return needs;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JobFile file && values().equals(file.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    /** What two equal files have in common. */
    protected List<Object> values() {
        return List.of(name, hcl, path, variables, variableFiles, needs, artifacts, images);
    }

    /** Shows only the file's name: its text and its variables may hold secrets. */
    @Override
    public String toString() {
        return "JobFile[" + name + "]";
    }

    /** The files of {@link #withArtifact}, by the artifacts that they replace. */
    public Map<String, Path> artifacts() {
        return artifacts;
    }

    /** The images of {@link #withImage}, by the images that they replace. */
    public Map<String, String> images() {
        return images;
    }

    /** Each changed copy passes here, so that a subclass of Nonet's can keep what it has added. */
    protected JobFile changedTo(JobFile copy) {
        return copy;
    }

    private static void requireUsable(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new JobFileException(
                    file + ": no such file for an artifact\n  What to do: build it first. Maven makes a jar after"
                            + " the unit tests, so a test that needs it must run with Failsafe.");
        }
        if (file.toFile().length() > MOST_MEGABYTES << 20) {
            throw new JobFileException(
                    file + ": an artifact may have " + MOST_MEGABYTES + " MB; put a larger one into an image");
        }
    }
}

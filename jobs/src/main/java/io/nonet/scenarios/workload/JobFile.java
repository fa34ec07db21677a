package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiException;
import io.nonet.client.Json;
import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.jobs.internal.outline.OwnBuilds;
import io.nonet.jobs.internal.outline.Reading;
import io.nonet.junit.Story;
import io.nonet.observe.FileErrors;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Resources;
import io.nonet.topology.internal.Utf8;
import java.io.BufferedInputStream;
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
import java.util.function.Supplier;

/**
 * A job file: HCL, or the JSON that {@code nomad job run -output} prints.
 *
 * @param name the file's name in messages, such as its path
 * @param hcl the file's text
 * @param path absolute; empty unless the file was {@linkplain #read read}
 * @param variables as given by {@code -var}
 * @param variableFiles as given by {@code -var-file}, in their order
 * @param needs what the job needs in the cluster
 * @param reading how Nonet reads it; its type is not part of the API
 */
public record JobFile(
        String name,
        String hcl,
        Optional<Path> path,
        Map<String, String> variables,
        List<Path> variableFiles,
        JobNeeds needs,
        Reading reading) {
    /** Nomad's name for job files that it gets over its API. */
    private static final String NAME_AT_NOMAD = "input.hcl";

    public JobFile {
        requireNonNull(name, "name");
        requireNonNull(hcl, "hcl");
        requireNonNull(path, "path");
        variables = Map.copyOf(variables);
        variableFiles = List.copyOf(variableFiles);
        requireNonNull(needs, "needs");
    }

    public JobFile(
            String name,
            String hcl,
            Optional<Path> path,
            Map<String, String> variables,
            List<Path> variableFiles,
            JobNeeds needs) {
        this(name, hcl, path, variables, variableFiles, needs, Reading.USUAL);
    }

    /** A job file without variables and functions that read files. */
    public JobFile(String name, String hcl) {
        this(name, hcl, Optional.empty(), Map.of(), List.of(), JobNeeds.NONE);
    }

    /** One of the job files in this artifact by its name, such as {@code web} for {@code jobs/web.nomad}. */
    public static JobFile shipped(String job) {
        String name = "jobs/" + job + ".nomad";
        return new JobFile(name, Resources.text(JobFile.class, "/" + name));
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
            ParserLimits.requireSize(file.toString(), Files.size(file));
            GradleInputs.require(file);
            String hcl = ValuesFile.asNomadReads(file.toString(), Utf8.decode(Files.readAllBytes(file)));
            if (hcl.isBlank()) {
                throw new JobFileException(file + ": expected a job in HCL, found an empty file");
            }
            return new JobFile(
                    file.toString(), hcl, Optional.of(file.toAbsolutePath()), Map.of(), List.of(), JobNeeds.NONE);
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
            // Java 17's own method of a file's stream seeks, which a pipe cannot.
            byte[] bytes = new BufferedInputStream(stream).readNBytes(ParserLimits.LARGEST + 1);
            ParserLimits.requireSize(name, bytes.length);
            String hcl = ValuesFile.asNomadReads(name, Utf8.decode(bytes));
            if (hcl.isBlank()) {
                throw new JobFileException(name + ": expected a job in HCL or JSON, found nothing");
            }
            return new JobFile(
                    name,
                    hcl,
                    Optional.of(folder.toAbsolutePath().resolve(".input.nomad")),
                    Map.of(),
                    List.of(),
                    JobNeeds.NONE);
        } catch (IOException e) {
            throw new JobFileException("Cannot read " + name + ": " + FileErrors.reason(e), e);
        }
    }

    /** A copy with a value for a variable, as with {@code nomad job run -var}. */
    public JobFile withVariable(String variable, String value) {
        Map<String, String> more = new HashMap<>(variables);
        more.put(variable, value);
        return new JobFile(name, hcl, path, more, variableFiles, needs, reading);
    }

    /** A copy with a file of variables, as with {@code nomad job run -var-file}. */
    public JobFile withVariableFile(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new JobFileException(file + ": no such variable file");
        }
        ParserLimits.requireDepth(file.toString(), ValuesFile.asNomadReads(file.toString(), ValuesFile.asSaved(file)));
        List<Path> more = new ArrayList<>(variableFiles);
        more.add(file.toAbsolutePath());
        return new JobFile(name, hcl, path, variables, more, needs, reading);
    }

    /**
     * A copy whose tasks download a file of yours, such as the jar that the build has just made, in place of an {@code artifact}. The
     * file keeps the artifact's name and destination. A task of the driver {@code java} that has no such artifact gets it at its {@code jar_path}.
     *
     * @param artifact a part of the file name in the artifact's {@code source}, such as {@code orders} for {@code orders-1.4.jar}
     * @throws JobFileException if there is no such file, or it has more than 500 MB
     */
    public JobFile withArtifact(String artifact, Path file) {
        OwnArtifacts.requireUsable(file);
        OwnBuilds builds = reading.builds();
        return withReading(reading.with(new OwnBuilds(
                JobNeeds.merged(builds.artifacts(), Map.of(artifact, file.toAbsolutePath())), builds.images())));
    }

    /**
     * A copy whose tasks run an image of your Docker engine in place of one that the file names.
     *
     * @param image a part of the name in the file, such as {@code orders} for {@code registry.example/orders:1.4}
     */
    public JobFile withImage(String image, String own) {
        OwnBuilds builds = reading.builds();
        return withReading(
                reading.with(new OwnBuilds(builds.artifacts(), JobNeeds.merged(builds.images(), Map.of(image, own)))));
    }

    JobFile withText(String text) {
        return new JobFile(name, text, path, variables, variableFiles, needs, reading);
    }

    /** The same files, of which each accepts values for the variables of the others. Nomad still refuses one that no file has. */
    public static List<JobFile> together(List<JobFile> files) {
        return SharedVariables.declare(files);
    }

    /** Not part of the API. */
    public JobFile withReading(Reading other) {
        return new JobFile(name, hcl, path, variables, variableFiles, needs, other);
    }

    public JobFile withNeeds(JobNeeds newNeeds) {
        return new JobFile(name, hcl, path, variables, variableFiles, newNeeds, reading);
    }

    /**
     * Has Nomad parse the file, with its variables and the files that it reads.
     *
     * <p>A Nomad server does that with {@code nomad job run -output}, so by the cluster's own version of Nomad. The files that it
     * reads are copied there for that time, readable by root only. From now on the run hides the values that were given for the job.
     *
     * @throws JobFileException if the file is wrong, with Nomad's message, the line, and the version that it needs; or if it
     *     reads more than 2000 files or 8 MB
     */
    public JobSpec parse(Cluster cluster) {
        cluster.timeline().keepSecret(GivenValues.toHide(this));
        Topology topology = cluster.topology();
        boolean isTextAlone =
                path.isEmpty() && variables.isEmpty() && variableFiles.isEmpty() && !reading.isHcl1() && !isJobInJson();
        return isTextAlone
                ? explained(topology, () -> parse(cluster.nomad()))
                : parse(serverThatIsUp(cluster), topology);
    }

    private static Machine serverThatIsUp(Cluster cluster) {
        List<NodeSpec> servers = cluster.topology().nomadServers();
        return cluster.directory().activeFaults().isEmpty()
                ? cluster.machine(servers.get(0))
                : servers.stream()
                        .map(cluster::machine)
                        .filter(Machine::isUp)
                        .findFirst()
                        .orElseGet(() -> cluster.machine(servers.get(0)));
    }

    /**
     * The same without a cluster.
     *
     * @param machine any that has the version of Nomad of the topology's servers
     */
    public JobSpec parse(Machine machine, Topology topology) {
        return explained(topology, () -> parseOn(machine));
    }

    private JobSpec explained(Topology topology, Supplier<JobSpec> parser) {
        ParserLimits.requireDepth(name, hcl);
        JobSpec spec;
        try {
            spec = parser.get();
        } catch (JobFileException e) {
            throw TemplateSigns.ofRefused(this, Story.reason(e))
                    .map(template -> new JobFileException(template, e))
                    .orElseGet(() -> new NeededVersion(name, topology).explain(e, hcl))
                    .without(GivenValues.redaction(this));
        }
        TemplateSigns.ofParsed(this, spec).ifPresent(template -> {
            throw new JobFileException(template.changing(this::withoutSecrets));
        });
        return spec;
    }

    private JobSpec parseOn(Machine machine) {
        try {
            ObjectNode json = Json.parse(isJobInJson() ? hcl : NomadCommand.output(machine, this), ObjectNode.class);
            JsonNode job = json != null && json.has("Job") ? json.get("Job") : json;
            if (job instanceof ObjectNode found && !found.path("ID").asText("").isEmpty()) {
                return new JobSpec(found);
            }
            throw new JobFileException(name + ": expected a job with a name, found one without");
        } catch (JsonProcessingException e) {
            throw new JobFileException(name + ": nomad job run -output printed no valid JSON", e);
        }
    }

    /**
     * Has Nomad parse the text alone, without variables and functions that read files.
     *
     * @throws JobFileException if the file is wrong, with Nomad's message and the line
     */
    public JobSpec parse(NomadClient nomad) {
        try {
            return callNomad(() -> nomad.jobs().parse(hcl, false));
        } catch (IllegalArgumentException e) {
            throw new JobFileException(name + ": expected a job with a name, found one without", e);
        }
    }

    /**
     * Has Nomad plan the job from this file.
     *
     * @throws JobFileException if Nomad refuses the job, with its message
     * @throws io.nonet.client.ClientException if Nomad does not answer, or cannot plan now
     */
    JobPlan plan(NomadClient nomad, JobSpec spec) {
        return callNomad(() -> nomad.inNamespace(spec.namespace()).jobs().plan(spec));
    }

    /** A text without the values that were given for the job. */
    public String withoutSecrets(String text) {
        return GivenValues.redaction(this).apply(text);
    }

    /** The environment variables {@code NOMAD_VAR_…}; they apply only to a file that was read. */
    Map<String, String> environment() {
        Map<String, String> found = new HashMap<>(System.getenv());
        found.keySet().removeIf(variable -> path.isEmpty() || !variable.startsWith("NOMAD_VAR_"));
        return found;
    }

    /** Only the file's name: its text and its variables may hold secrets. */
    @Override
    public String toString() {
        return "JobFile[" + name + "]";
    }

    private <T> T callNomad(Supplier<T> call) {
        try {
            return call.get();
        } catch (ApiException e) {
            throw e.isRefused() ? new JobFileException(withFileName(e), e) : e;
        }
    }

    private String withFileName(ApiException e) {
        String message = e.body().strip();
        return message.contains(NAME_AT_NOMAD) ? message.replace(NAME_AT_NOMAD, name) : name + ": " + message;
    }

    /** Whether the file is a job in JSON. Nomad also takes HCL in JSON syntax, which has {@code job} in small letters. */
    boolean isJobInJson() {
        // Templates may begin with a brace, too.
        if (!hcl.stripLeading().matches("(?s)\\{(?![{%#]).*")) {
            return false;
        }
        try {
            ObjectNode json = Json.parse(hcl, ObjectNode.class);
            return json != null && (json.has("Job") || json.has("ID"));
        } catch (JsonProcessingException e) {
            throw new JobFileException(
                    name + ": expected a job in JSON, found a syntax error"
                            + (e.getLocation() == null
                                    ? ""
                                    : " at line " + e.getLocation().getLineNr()) + ": " + FileErrors.reason(e),
                    e);
        }
    }
}

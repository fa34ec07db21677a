package io.nonet.jobs.internal.parse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiException;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.jobs.internal.input.ParserLimits;
import io.nonet.junit.internal.FailureWords;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.FileErrors;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.function.Supplier;

/** Has Nomad parse and plan a {@link JobFile}, and explains why it refuses one. */
public final class JobParser {
    /** Nomad's name for job files that it gets over its API. */
    private static final String NAME_AT_NOMAD = "input.hcl";

    private final JobFile file;

    private JobParser(JobFile file) {
        this.file = file;
    }

    public static JobParser of(JobFile file) {
        return new JobParser(file);
    }

    public JobSpec parse(Cluster cluster, ClusterDirectory directory, Machines machines, AgentSystems systems) {
        cluster.timeline().keepSecret(GivenValues.toHide(file));
        Topology topology = cluster.topology();
        boolean isTextAlone = file.path().isEmpty()
                && file.variables().isEmpty()
                && file.variableFiles().isEmpty()
                && !JobSource.of(file).reading().isHcl1()
                && !isJobInJson();
        return isTextAlone
                ? explained(topology, () -> parse(cluster.nomad()))
                : parse(serverThatIsUp(directory, machines, systems), topology);
    }

    private static Machine serverThatIsUp(ClusterDirectory directory, Machines machines, AgentSystems systems) {
        List<NodeSpec> servers = systems.nomad().servers();
        return directory.activeFaults().isEmpty()
                ? machines.of(servers.get(0))
                : servers.stream()
                        .map(node -> machines.of(node))
                        .filter(Machine::isUp)
                        .findFirst()
                        .orElseGet(() -> machines.of(servers.get(0)));
    }

    /**
     * Has Nomad parse the file on a machine without a cluster.
     *
     * @param machine any that has the version of Nomad of the topology's servers
     */
    public JobSpec parse(Machine machine, Topology topology) {
        return explained(topology, () -> parseOn(machine));
    }

    private JobSpec explained(Topology topology, Supplier<JobSpec> parser) {
        new ParserLimits(JobFileException::new).requireDepth(file.name(), file.hcl());
        JobSpec spec;
        try {
            spec = parser.get();
        } catch (JobFileException e) {
            throw JobRefusal.without(
                    TemplateSigns.ofRefused(file, FailureWords.reason(e))
                            .<JobFileException>map(template -> new JobRefusal(template, e))
                            .orElseGet(() -> new NeededVersion(file.name(), topology).explain(e, file.hcl())),
                    GivenValues.redaction(file));
        }
        TemplateSigns.ofParsed(file, spec).ifPresent(template -> {
            throw new JobRefusal(template.changing(text -> GivenValues.hide(file, text)));
        });
        return spec;
    }

    private JobSpec parseOn(Machine machine) {
        try {
            ObjectNode json =
                    Json.parse(isJobInJson() ? file.hcl() : NomadCommand.output(machine, file), ObjectNode.class);
            JsonNode job = json != null && json.has("Job") ? json.get("Job") : json;
            if (job instanceof ObjectNode found && !found.path("ID").asText("").isEmpty()) {
                return new JobSpec(found);
            }
            throw new JobFileException(file.name() + ": expected a job with a name, found one without");
        } catch (JsonProcessingException e) {
            throw new JobFileException(file.name() + ": nomad job run -output printed no valid JSON", e);
        }
    }

    /**
     * Has Nomad parse the text alone, without variables and functions that read files.
     *
     * @throws JobFileException if the file is wrong, with Nomad's message and the line
     */
    public JobSpec parse(NomadClient nomad) {
        try {
            return callNomad(() -> nomad.jobs().parse(file.hcl(), false));
        } catch (IllegalArgumentException e) {
            throw new JobFileException(file.name() + ": expected a job with a name, found one without", e);
        }
    }

    /**
     * Has Nomad plan the job from the file.
     *
     * @throws JobFileException if Nomad refuses the job, with its message
     * @throws io.nonet.client.ClientException if Nomad does not answer, or cannot plan now
     */
    public JobPlan plan(NomadClient nomad, JobSpec spec) {
        return callNomad(() -> nomad.inNamespace(spec.namespace()).jobs().plan(spec));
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
        return message.contains(NAME_AT_NOMAD)
                ? message.replace(NAME_AT_NOMAD, file.name())
                : file.name() + ": " + message;
    }

    /** Whether the file is a job in JSON. Nomad also takes HCL in JSON syntax, which has {@code job} in small letters. */
    public boolean isJobInJson() {
        // Templates may begin with a brace, too.
        if (!file.hcl().stripLeading().matches("(?s)\\{(?![{%#]).*")) {
            return false;
        }
        try {
            ObjectNode json = Json.parse(file.hcl(), ObjectNode.class);
            return json != null && (json.has("Job") || json.has("ID"));
        } catch (JsonProcessingException e) {
            throw new JobFileException(
                    file.name() + ": expected a job in JSON, found a syntax error"
                            + (e.getLocation() == null
                                    ? ""
                                    : " at line " + e.getLocation().getLineNr()) + ": " + FileErrors.reason(e),
                    e);
        }
    }
}

package io.nonet.jobs.internal.prepare;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.topology.config.internal.MachineFile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Validates a job with Nomad's own command, on a machine that belongs to no cluster.
 *
 * <p>Nomad's command alone does that at once, but lacks a server's admission hooks ({@code NewJobEndpoints} in {@code
 * nomad/job_endpoint.go}). Those add the tasks and ports of Connect, without which a valid job looks invalid, and have rules of their own.
 * So a job that they concern gets a server for the moment, which takes some seconds.
 */
final class JobValidation {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static final String HEADING = "Job validation errors:";

    /** {@code JobDefaultMaxPriority} of Nomad. */
    private static final int HIGHEST_PRIORITY = 100;

    /** Servers that run at the same time need different ports. */
    private static final AtomicInteger SERVERS = new AtomicInteger();

    private static final String SERVER = """
            data_dir             = "%s/data"
            bind_addr            = "127.0.0.1"
            disable_update_check = true
            ports {
              http = %d
              rpc  = %d
              serf = %d
            }
            advertise {
              http = "127.0.0.1"
              rpc  = "127.0.0.1"
              serf = "127.0.0.1"
            }
            server {
              enabled          = true
              bootstrap_expect = 1
            }
            consul {
              auto_advertise   = false
              server_auto_join = false
            }
            """;

    /** Prints the status after the answer. The server holds the request until it has elected itself. */
    private static final String ASK_SERVER = """
            timeout -s KILL 30 nomad agent -config $0/server.hcl >/dev/null 2>&1 &
            trap 'pkill -KILL -P $!; wait; rm -rf $0' EXIT
            until curl -sf http://127.0.0.1:$1/v1/status/leader >/dev/null; do kill -0 $! || exit; sleep 0.1; done
            curl -s -w '\\n%{http_code}' --data-binary @$0/job.json http://127.0.0.1:$1/v1/validate/job
            """;

    private JobValidation() {}

    /**
     * Why a job is invalid, in Nomad's words; empty if it is not, or if Nomad does not tell. No driver's settings are checked.
     *
     * @param isConfigured whether the cluster's servers may have other limits than the usual ones
     */
    static Optional<String> errors(Machine machine, JobSpec spec, boolean isConfigured) {
        int priority = spec.json().path("Priority").asInt();
        boolean isOutOfRange = priority < 0 || priority > HIGHEST_PRIORITY;
        if (isOutOfRange && isConfigured) {
            return errors(machine, spec.with(job -> job.remove("Priority")), true);
        }
        JobModel job = JobReader.read(spec);
        boolean needsHooks = job.allServices().stream()
                .anyMatch(service ->
                        service.usesConnect() || service.checks().stream().anyMatch(CheckBlock::isExposed));
        return isOutOfRange || needsHooks ? byServer(machine, spec) : byCommand(machine, spec);
    }

    private static Optional<String> byCommand(Machine machine, JobSpec spec) {
        String folder = newFolder();
        machine.write(List.of(request(folder, spec)));
        String said = machine.exec(
                        TIMEOUT,
                        List.of(
                                "sh",
                                "-c",
                                "trap 'rm -rf $0' EXIT; nomad job validate -no-color -json $0/job.json",
                                folder))
                .stderr();
        int heading = said.indexOf(HEADING);
        return heading < 0
                ? Optional.empty()
                : Optional.of(said.substring(heading + HEADING.length()).strip());
    }

    private static Optional<String> byServer(Machine machine, JobSpec spec) {
        String folder = newFolder();
        int port = 14_000 + 3 * (SERVERS.getAndIncrement() % 1000);
        machine.write(List.of(
                request(folder, forAnyCluster(spec)),
                new MachineFile(folder + "/server.hcl", SERVER.formatted(folder, port, port + 1, port + 2), 0600)));
        ExecResult result = machine.exec(TIMEOUT, List.of("sh", "-c", ASK_SERVER, folder, Integer.toString(port)));
        return errorsIn(result.stdout());
    }

    /** @param answer a server's, and its status in a line of its own */
    static Optional<String> errorsIn(String answer) {
        int end = answer.lastIndexOf('\n');
        String body = answer.substring(0, Math.max(0, end)).strip();
        if (!answer.substring(end + 1).equals("200")) {
            // Any other failure says nothing about the job.
            return Optional.of(body).filter(text -> text.startsWith("error in job mutator"));
        }
        try {
            return Optional.ofNullable(Json.parse(body, ObjectNode.class))
                    .map(json -> json.path("Error").asText("").strip())
                    .filter(errors -> !errors.isEmpty());
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** Without what a server refuses unless its cluster has it. */
    private static JobSpec forAnyCluster(JobSpec spec) {
        JobModel job = JobReader.read(spec);
        JobEditor editor = new JobEditor(spec);
        editor.at(job.origin()).remove(List.of("Region", "Namespace", "NodePool", "Multiregion"));
        job.tasks().forEach(task -> editor.at(task.origin()).remove("Vault"));
        return editor.spec();
    }

    private static MachineFile request(String folder, JobSpec spec) {
        return new MachineFile(
                folder + "/job.json", Json.object().set("Job", spec.json()).toString(), 0600);
    }

    private static String newFolder() {
        return "/run/nonet-job-" + UUID.randomUUID();
    }
}

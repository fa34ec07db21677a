package io.nonet.jobs.internal.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.Node;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Machines;
import io.nonet.docker.internal.ImageName;
import io.nonet.docker.internal.RegistryLogin;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.image.ClusterImages;
import io.nonet.jobs.internal.image.MissingImageException;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.model.DriverSettings;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.Variables;
import io.nonet.jobs.internal.parse.DockerLogin;
import io.nonet.jobs.internal.standin.StandIns;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.topology.Driver;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gets the images of a job's tasks onto the clients, and makes the job use these copies. */
final class JobImages {
    private final Cluster cluster;
    private final Machines machines;
    private final JobFile file;
    private final Set<ImageName> provided = new HashSet<>();

    private JobImages(Cluster cluster, Machines machines, JobFile file) {
        this.cluster = cluster;
        this.machines = machines;
        this.file = file;
    }

    /**
     * Returns the job with names for its images that make no client ask a registry.
     *
     * @throws JobFileException if an image is not to be had
     * @throws EnvironmentUnusableException if that is due to a rate limit, an old engine or a full disk
     */
    static JobSpec provide(Cluster cluster, Machines machines, JobFile file, JobSpec spec, KeptData data) {
        JobModel job = JobReader.read(spec);
        if (file.needs().standIns()) {
            data.once("stand-ins", () -> StandIns.install(cluster, machines));
            if (job.tasks().stream().anyMatch(task -> task.driver().equals("docker"))) {
                data.once(StandIns.IMAGE, () -> StandIns.loadImage(cluster, machines));
            }
        }
        JobImages images = new JobImages(cluster, machines, file);
        JobEditor editor = new JobEditor(spec);
        for (TaskBlock task : job.tasks()) {
            TaskImages.of(task).ifPresent(image -> images.provide(task, image, editor));
        }
        EnvoyImages.provide(cluster, machines, spec);
        return editor.spec();
    }

    private void provide(TaskBlock task, String image, JobEditor editor) {
        DriverSettings settings = task.settings().get();
        List<String> names = image.contains("${") ? onClients(image) : List.of(image);
        if (names.isEmpty()) {
            warnOfPull(task, "only the running task knows the name " + image);
            return;
        }
        for (String name : names) {
            try {
                provide(ClusterImages.name(name), settings);
            } catch (MissingImageException e) {
                if (!cluster.topology().offline()
                        && settings.login()
                                .filter(DriverSettings.Login::hasVariables)
                                .isPresent()) {
                    warnOfPull(
                            task,
                            "only the running task knows its registry credentials, and your Docker cannot pull "
                                    + name);
                    return;
                }
                throw missing(task, name, e);
            }
        }
        String copy = names.size() == 1 ? ClusterImages.copyName(ClusterImages.name(names.get(0))) : image;
        if (!copy.equals(image) || settings.forcesPull()) {
            editor.at(settings.origin()).put("image", copy).put("force_pull", false);
        }
    }

    private void provide(ImageName name, DriverSettings settings) {
        if (provided.contains(name)) {
            return;
        }
        JobNeeds.Registry registry = file.needs().registry();
        Optional<JsonNode> given = registry.login().map(DockerLogin::read).map(DockerLogin::configuration);
        ClusterImages.of(cluster, machines)
                .withOwnWay(registry.mirror().isPresent() || registry.proxy().isPresent())
                .withLogins(logins -> {
                    given.ifPresent(logins::add);
                    settings.login()
                            .filter(login -> !login.hasVariables())
                            .ifPresent(login -> logins.add(RegistryLogin.of(login.user(), login.password())));
                    return logins;
                })
                .provide(name);
        provided.add(name);
    }

    /** What the clients make of a name with their properties in it. Those that lack one cannot run the task. */
    private List<String> onClients(String image) {
        return cluster.topology().nomadClients(Driver.DOCKER).stream()
                .flatMap(client -> cluster.nomad().nodes().current(client.name()).stream())
                .flatMap(stub -> cluster.nomad().nodes().read(stub.id()).stream())
                .map(node -> Variables.resolve(image, properties(node)))
                .filter(name -> !name.contains("${"))
                .distinct()
                .toList();
    }

    private static Map<String, String> properties(Node node) {
        Map<String, String> properties = new HashMap<>(Map.of("node.unique.name", node.name()));
        properties.put("node.datacenter", node.datacenter());
        properties.put("NOMAD_DC", node.datacenter());
        node.attributes().forEach((key, value) -> properties.put("attr." + key, value));
        node.meta().forEach((key, value) -> properties.put("meta." + key, value));
        return properties;
    }

    private void warnOfPull(TaskBlock task, String reason) {
        Notes.add(
                cluster.timeline(),
                NoteType.PROVIDED,
                file.name() + ": each client will pull the image of task " + task.name() + " by itself, because "
                        + reason + ".");
    }

    private RuntimeException missing(TaskBlock task, String image, MissingImageException cause) {
        String problem = cluster.timeline()
                .redaction()
                .apply(file.name() + ": task " + task.name() + " needs the image " + image + ", " + cause.getMessage());
        String remedy = cluster.timeline().redaction().apply(cause.remedy())
                + ". --stand-ins tests the file without its images.";
        return cause.blamesEnvironment()
                ? new EnvironmentUnusableException(problem, remedy)
                : new JobFileException(problem + "\n  What to do: " + remedy);
    }
}

package io.nonet.scenarios.workload;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Parallel;
import io.nonet.docker.LocalImage;
import io.nonet.jobs.internal.model.DriverSettings;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.standin.StandIns;
import io.nonet.junit.Story;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Gets the images of a job's tasks onto the clients. */
final class JobImages {
    private static final Duration PULL_TIMEOUT = Duration.ofMinutes(2);

    /** Error messages of Docker when a registry requires a login. */
    private static final Pattern LOGIN_MISSING =
            Pattern.compile("no basic auth credentials|unauthorized|authentication required|access .*denied");

    /**
     * Builds a stand-in for the pause image, which holds the network of a group in bridge mode: the default of {@code infra_image} in
     * {@code drivers/docker/config.go}. It only has to wait, so {@code sleep} will do where no registry answers.
     */
    private static final String MAKE_PAUSE = """
            set -eo pipefail
            arch=$(docker version --format '{{.Server.Arch}}')
            missing=
            for image in gcr.io/google_containers/pause-$arch:{3.1,3.3} registry.k8s.io/pause-$arch:3.3; do
                docker image inspect $image >/dev/null 2>&1 || missing="$missing $image"
            done
            [ -n "$missing" ] || exit 0
            folder=$(mktemp --directory)
            cp --dereference --parents /usr/bin/sleep $(ldd /usr/bin/sleep | grep -o '/lib[^ ]*') $folder
            id=$(tar --create --directory $folder . | docker import --change 'ENTRYPOINT ["/usr/bin/sleep", "infinity"]' -)
            rm --recursive $folder
            for image in $missing; do docker tag $id $image; done
            """;

    private JobImages() {}

    /**
     * Checks that clients can get each image that the job file names in full. Copies it from the local engine if no registry has it.
     *
     * @return the job, in which copied images have a tag of their own where clients would pull them again
     * @throws JobFileException if an image is in neither place
     */
    static JobSpec provide(Cluster cluster, JobFile file, JobSpec spec) {
        JobModel job = JobModel.of(spec);
        Map<TaskImage, String> users = new LinkedHashMap<>();
        for (TaskBlock task : job.tasks()) {
            String user = file.name() + ": task " + task.name();
            TaskImage.of(task, cluster.topology().offline())
                    .filter(image -> !image.name().equals(StandIns.IMAGE))
                    .ifPresent(image -> users.putIfAbsent(image, user));
        }
        if (file.needs().standIns()) {
            StandIns.install(cluster);
            if (job.tasks().stream().anyMatch(task -> task.driver().equals("docker"))) {
                StandIns.loadImage(cluster);
            }
        }
        Map<String, String> copies = new LinkedHashMap<>();
        users.forEach((image, user) -> provideImage(cluster, image, error -> missing(cluster, image, user, error))
                .ifPresent(copy -> copies.put(image.name(), copy)));
        EnvoyImages.provide(cluster, spec);
        if (job.groups().stream().anyMatch(JobImages::needsPause)) {
            providePause(cluster);
        }
        return withCopies(spec, copies);
    }

    static void providePause(Cluster cluster) {
        Parallel.forEach(cluster.topology().nomadClients(Driver.DOCKER), client -> cluster.machine(client)
                .run(PULL_TIMEOUT, "cannot build the pause image", List.of("bash", "-c", MAKE_PAUSE)));
    }

    private static boolean needsPause(GroupBlock group) {
        return group.isInBridge() && (group.uses("docker") || !group.proxies().isEmpty());
    }

    private static JobSpec withCopies(JobSpec spec, Map<String, String> copies) {
        JobEditor editor = new JobEditor(spec);
        for (TaskBlock task : JobModel.of(spec).tasks()) {
            DriverSettings settings = task.settings().get();
            settings.image()
                    .filter(any -> task.driver().equals("docker"))
                    .map(copies::get)
                    .ifPresent(copy ->
                            editor.at(settings.origin()).put("image", copy).put("force_pull", false));
        }
        return editor.spec();
    }

    /**
     * Returns the name of the copy, if the job must use another name than the image's own.
     *
     * @param missing makes the exception from Docker's error
     */
    static Optional<String> provideImage(Cluster cluster, TaskImage image, Function<String, RuntimeException> missing) {
        List<NodeSpec> clients = cluster.topology().nomadClients(Driver.DOCKER);
        List<NodeSpec> without = clients.stream()
                .filter(client -> image.alwaysPulled() || !hasImage(cluster.machine(client), image.name()))
                .toList();
        if (without.isEmpty()) {
            return Optional.empty();
        }
        boolean isOffline = cluster.topology().offline();
        String error = new Story(cluster.timeline())
                .await(
                        "wait until " + (isOffline ? "your engine has " : "a client has pulled ") + image.name(),
                        isOffline ? LocalImage.LOAD_LIMIT : PULL_TIMEOUT,
                        () -> isOffline
                                ? pullOnHost(image.name())
                                : pull(cluster.machine(without.get(0)), image.name()));
        if (error.isEmpty() && !isOffline) {
            return Optional.empty();
        }
        if (LocalImage.find(image.name()).isEmpty() && ClientRestart.lacksLogins(cluster.machine(without.get(0)))) {
            error += new Story(cluster.timeline())
                    .await(
                            "wait until your Docker has pulled " + image.name(),
                            LocalImage.LOAD_LIMIT,
                            () -> DockerLogin.pullOnHost(image.name(), LocalImage.LOAD_LIMIT))
                    .map("\n  docker pull on this computer failed, too: "::concat)
                    .orElse("");
        }
        Optional<LocalImage> local = LocalImage.find(image.name());
        if (local.isPresent()) {
            String copy = image.copyName();
            new Story(cluster.timeline())
                    .await(
                            "wait until the clients have a copy of " + image.name(),
                            LocalImage.LOAD_LIMIT,
                            () -> Parallel.forEach(
                                    without, client -> local.get().copyTo(cluster.machine(client), copy)));
            return copy.equals(image.name()) ? Optional.empty() : Optional.of(copy);
        }
        if (without.size() < clients.size()) {
            return Optional.empty();
        }
        throw missing.apply(error);
    }

    private static JobFileException missing(Cluster cluster, TaskImage image, String user, String error) {
        return new JobFileException(user + " needs the image " + image.name()
                + ", which cannot be pulled and is not in your Docker engine: "
                + error + "\n  What to do: "
                + (cluster.topology().offline()
                        ? "get it with docker pull or docker build, or test the file with --stand-ins"
                        : advice(image.name(), error)));
    }

    /** What to do about an image that could not be pulled, by Docker's error message. */
    static String advice(String image, String error) {
        return LOGIN_MISSING.matcher(error).find()
                ? "log in with docker login, and add --registry-login ~/.docker/config.json; or correct the image's name"
                : "correct its name, or build it: docker build --tag " + image + " FOLDER";
    }

    static boolean hasImage(Machine client, String image) {
        return client.exec(Duration.ofSeconds(10), List.of("docker", "image", "inspect", image))
                .succeeded();
    }

    /** Docker's error message; empty if this computer's engine has the image now. */
    static String pullOnHost(String image) {
        return LocalImage.find(image).isPresent()
                ? ""
                : LocalImage.pull(image, LocalImage.LOAD_LIMIT).orElse("");
    }

    /** Docker's error message; empty if the image was pulled. */
    private static String pull(Machine client, String image) {
        try {
            ExecResult pulled = client.exec(PULL_TIMEOUT, List.of("docker", "pull", "-q", image));
            return pulled.succeeded() ? "" : pulled.stderr().strip();
        } catch (MachineException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * An image for the driver {@code docker}.
     *
     * @param alwaysPulled whether clients pull it even if they have it: {@code createImage} in {@code drivers/docker/driver.go}, Nomad
     *     1.4.3
     */
    record TaskImage(String name, boolean alwaysPulled) {
        /**
         * Empty for other drivers, and where the image cannot be checked: Nomad loads it from an archive, completes its name on the client,
         * or logs in to its registry, which it cannot offline.
         */
        static Optional<TaskImage> of(TaskBlock task, boolean isOffline) {
            DriverSettings settings = task.settings().get();
            String name = settings.image().orElse("");
            boolean isKnown = task.driver().equals("docker")
                    && !settings.loadsImage()
                    && (isOffline || !settings.hasLogin())
                    && !name.isEmpty()
                    && !name.contains("${");
            return isKnown
                    ? Optional.of(new TaskImage(name, settings.forcesPull() || isLatest(name)))
                    : Optional.empty();
        }

        /** A name that clients do not pull again; the image's own name where it is not pulled. */
        String copyName() {
            return alwaysPulled || name.contains("@") ? repository(name) + ":copy" : name;
        }

        /** Whether the tag is {@code latest}, also by default: {@code parseDockerImage} in {@code drivers/docker/utils.go}. */
        private static boolean isLatest(String name) {
            return name.substring(repository(name).length()).matches("(:latest(@.*)?)?");
        }

        /** The name without tag and digest. A colon before a slash belongs to the registry's port. */
        private static String repository(String name) {
            return name.replaceFirst("(:[^:/@]*)?(@.*)?$", "");
        }
    }
}

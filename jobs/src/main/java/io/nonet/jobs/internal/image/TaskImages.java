package io.nonet.jobs.internal.image;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.docker.internal.HostImages;
import io.nonet.docker.internal.ImageConfig;
import io.nonet.docker.internal.ImageName;
import io.nonet.docker.internal.ImageStore;
import io.nonet.docker.internal.RegistryLogins;
import io.nonet.jobs.internal.model.DriverSettings;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.standin.StandIns;
import io.nonet.observe.Timeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Pulls and inspects the Docker images that a job's tasks name, on the host and without a cluster. */
public final class TaskImages {
    private static final Duration TO_INSPECT = Duration.ofSeconds(10);

    private TaskImages() {}

    /** Empty for other drivers, for a stand-in, and where Nomad loads the image from an archive. Nomad drops a scheme. */
    public static Optional<String> of(TaskBlock task) {
        DriverSettings settings = task.settings().get();
        return settings.resolvedImage()
                .filter(name -> task.driver().equals("docker") && !settings.loadsImage())
                .filter(name -> !name.isEmpty() && !name.equals(StandIns.IMAGE))
                .map(name -> name.replaceFirst("^https://", ""));
    }

    /** What the image of a task declares. It pulls nothing: empty if the user's engine lacks the image, or does not answer. */
    public static Optional<ImageConfig> config(TaskBlock task) {
        Optional<ImageName> name = of(task).flatMap(ImageName::parse);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        try (HostImages host = HostImages.open(TO_INSPECT)) {
            return host.config(name.get());
        } catch (EnvironmentUnusableException e) {
            // A job on a running cluster may need no engine.
            return Optional.empty();
        }
    }

    /**
     * Has the user's engine pull the images of these jobs that it lacks.
     *
     * @return false if one takes more than the user's own logins, or is not to be had; {@link ClusterImages} will say why
     */
    public static boolean pull(List<JobModel> jobs, Timeline timeline) {
        try (HostImages host = HostImages.open()) {
            for (String text : names(jobs)) {
                Optional<ImageName> name = ImageName.parse(text);
                if (name.isEmpty()) {
                    return false;
                }
                if (host.find(name.get()).isEmpty()
                        && ClusterImages.pull(
                                        timeline,
                                        host,
                                        name.get(),
                                        new RegistryLogins(name.get()).addUsers(System.getenv()))
                                .isPresent()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The images of a job that the user's engine neither has nor can pull. It pulls nothing. */
    public static List<String> unavailable(JobModel job) {
        return names(List.of(job)).stream()
                .filter(text ->
                        ImageName.parse(text).filter(name -> !isAvailable(name)).isPresent())
                .toList();
    }

    private static boolean isAvailable(ImageName name) {
        try (HostImages host = HostImages.open(TO_INSPECT)) {
            return host.find(name).isPresent()
                    || host.canPull(
                            name,
                            new RegistryLogins(name).addUsers(System.getenv()).found());
        } catch (EnvironmentUnusableException e) {
            // The engine is silent while a registry is.
            return false;
        }
    }

    /**
     * Begins to unpack those images of these jobs that the user's engine has, and returns at once. {@link ClusterImages} waits for that,
     * and says what is wrong if it fails.
     *
     * @param project the folder in which their cluster is launched
     * @param ended the store keeps the images until this is released
     * @throws EnvironmentUnusableException if the user's limit for the store is wrong
     */
    public static void unpackAhead(Path project, List<JobModel> jobs, Semaphore ended) {
        List<ImageName> names = names(jobs).stream()
                .flatMap(text -> ImageName.parse(text).stream())
                .toList();
        if (names.isEmpty()) {
            return;
        }
        var _ = ImageStore.limit(System.getenv());
        Thread thread = new Thread(() -> unpack(project, names, ended), "nonet-unpack");
        thread.setDaemon(true);
        thread.start();
    }

    private static void unpack(Path project, List<ImageName> names, Semaphore ended) {
        try (HostImages host = HostImages.open()) {
            List<HostImages.Image> images =
                    names.stream().flatMap(name -> host.find(name).stream()).toList();
            if (!images.isEmpty()) {
                ImageStore.reserve(project, host, images, ended::acquireUninterruptibly);
            }
        } catch (RuntimeException expected) {
            // The cluster tries the same, and tells the error.
        }
    }

    private static List<String> names(List<JobModel> jobs) {
        return jobs.stream()
                .flatMap(job -> job.tasks().stream())
                .flatMap(task -> of(task).stream())
                .distinct()
                .toList();
    }
}

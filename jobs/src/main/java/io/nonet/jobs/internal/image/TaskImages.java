package io.nonet.jobs.internal.image;

import io.nonet.docker.internal.HostImages;
import io.nonet.docker.internal.ImageName;
import io.nonet.docker.internal.RegistryLogins;
import io.nonet.jobs.internal.model.DriverSettings;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.standin.StandIns;
import io.nonet.observe.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The images that tasks name, as far as that needs no cluster. */
public final class TaskImages {
    private static final long ENVOY_BYTES = 150_000_000;

    private TaskImages() {}

    /** Empty for other drivers, for a stand-in, and where Nomad loads the image from an archive. Nomad drops a scheme. */
    public static Optional<String> of(TaskBlock task) {
        DriverSettings settings = task.settings().get();
        return settings.resolvedImage()
                .filter(name -> task.driver().equals("docker") && !settings.loadsImage())
                .filter(name -> !name.isEmpty() && !name.equals(StandIns.IMAGE))
                .map(name -> name.replaceFirst("^https://", ""));
    }

    /**
     * The size of all images of these jobs. The user's engine pulls those that it lacks.
     *
     * @return empty if one takes more than the user's own logins, or is not to be had; {@link ClusterImages} will say why
     */
    public static OptionalLong pullAndMeasure(List<JobModel> jobs, Timeline timeline) {
        long bytes = jobs.stream().anyMatch(job -> !job.proxies().isEmpty()) ? ENVOY_BYTES : 0;
        List<String> names = jobs.stream()
                .flatMap(job -> job.tasks().stream())
                .flatMap(task -> of(task).stream())
                .distinct()
                .toList();
        try (HostImages host = HostImages.open()) {
            for (String text : names) {
                Optional<HostImages.Image> image = ImageName.parse(text)
                        .flatMap(name -> host.find(name).or(() -> {
                            ClusterImages.pull(
                                    timeline, host, name, new RegistryLogins(name).addUsers(System.getenv()));
                            return host.find(name);
                        }));
                if (image.isEmpty()) {
                    return OptionalLong.empty();
                }
                bytes += image.get().bytes();
            }
        }
        return OptionalLong.of(bytes);
    }
}

package io.nonet.image.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.CacheFolder;
import io.nonet.cluster.internal.Parallel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The programs for the images of one architecture. They are kept in the user's cache, so an interrupted build goes on where it stopped.
 *
 * <p>A program is downloaded from its publisher. Only if that fails does the script {@code images/supply} make it.
 */
public final class Programs {
    private static final String OFFICIAL = "NONET_OFFICIAL";

    private final Path folder;
    private final String architecture;
    private final boolean isOfficial;
    private final Downloads downloads;
    private final Scripts scripts;
    private final BuildProgress progress;

    /** @param architecture as Go names it, such as {@code arm64} */
    public Programs(Map<String, String> environment, Trust trust, String architecture, BuildProgress progress) {
        this.folder = CacheFolder.of(environment).resolve("programs");
        this.architecture = architecture;
        this.isOfficial = !"no".equals(environment.get(OFFICIAL));
        this.downloads = new Downloads(environment, trust, architecture, this::file);
        this.scripts = new Scripts(environment);
        this.progress = progress;
    }

    /** Where a program is, once it has been fetched. */
    public Path file(Program program) {
        return program.own()
                .orElseGet(() -> folder.resolve(program.name() + "-" + program.version() + "-" + architecture));
    }

    /**
     * Gets those of these programs that are not in the cache.
     *
     * @throws EnvironmentUnusableException if one is not to be had, or a download has a wrong signature or checksum
     */
    public void fetch(Collection<Program> programs) {
        Map<Program, String> refusals = new ConcurrentHashMap<>();
        Parallel.runUntilFailure(programs.stream().collect(Collectors.groupingBy(Publisher::of)).values().stream()
                .<Runnable>map(ofOneSite -> () -> ofOneSite.forEach(
                        program -> download(program).ifPresent(refusal -> refusals.put(program, refusal))))
                .toList());
        // One after the other, since the compiler uses all processors.
        for (Program program : programs) {
            Optional.ofNullable(refusals.get(program)).ifPresent(refusal -> supply(program, refusal));
        }
    }

    /** Returns why the program was not downloaded; empty if it is there now. */
    private Optional<String> download(Program program) {
        if (Files.exists(file(program))) {
            return Optional.empty();
        }
        // Nonet has no recipe that compiles Traefik.
        if (!isOfficial && Publisher.of(program) != Publisher.TRAEFIK) {
            return Optional.of(OFFICIAL + " is no");
        }
        try (var _ = progress.begin("downloading " + program)) {
            downloads.fetch(program);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void supply(Program program, String refusal) {
        Publisher publisher = Publisher.of(program);
        String problem = "Cannot download " + program + ": " + refusal + ".";
        String remedy = isOfficial
                ? "Try again, set https_proxy, or name a mirror in " + publisher.variable + "."
                : "Unset " + OFFICIAL + ".";
        if (publisher == Publisher.HASHICORP && !program.hasSource()) {
            if (isOfficial) {
                downloads.hashicorp.requireRelease(program);
            }
            throw new EnvironmentUnusableException(
                    problem + " Nonet has no recipe that compiles this version.",
                    remedy + " The nonet command can also take a build of your own, with --binaries DIR.");
        }
        progress.say(problem);
        try (var _ = progress.begin("making " + program + " in another way")) {
            scripts.supply(
                    List.of(
                            "program",
                            program.name(),
                            program.version(),
                            architecture,
                            file(program).toString()),
                    progress::say);
        } catch (EnvironmentUnusableException e) {
            throw new EnvironmentUnusableException(
                    problem + " Nor can it be made here: " + e.problem(), remedy + " Or: " + e.remedy(), e);
        }
    }
}

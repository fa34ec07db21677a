package io.nonet.docker.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.internal.UnfinishedFile;
import io.nonet.support.internal.Sha256;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.NodeRendering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.DockerClientException;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Capability;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import nonet.internal.com.github.dockerjava.api.model.Info;

/**
 * Tries in a temporary container whether the engine's kernel takes a node's rules for the packet filter, and has overlayfs. That works
 * wherever the engine runs. A success is remembered in the user's cache, until the engine, its kernel or the image changes.
 *
 * @param image the id of a machine image
 */
record KernelProbe(DockerClient docker, Info engine, String image, Path cache) {
    /** What faults add to a node's rules: a cut link, and lost packets. */
    private static final String OF_FAULTS = """
            table inet nonet_faults {
              chain output {
                type filter hook output priority -150; policy accept;
                ip daddr 10.0.0.2 reject with icmp type host-unreachable
                ip daddr 10.0.0.3 numgen random mod 100 < 10 drop
              }
            }
            """;

    private static final int NO_RULES = 10;
    private static final int NO_OVERLAY = 11;

    /** Gets the rules, and whether overlayfs is needed. */
    private static final String SCRIPT = """
            printf %%s "$0" >/tmp/rules.nft && nft -f /tmp/rules.nft || exit %d
            [ "$1" = true ] || exit 0
            mount -t tmpfs none /mnt && cd /mnt && mkdir lower upper work all &&
                mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work none all || exit %d
            """.formatted(NO_RULES, NO_OVERLAY);

    private static final int SECONDS = 60;
    private static final String OTHER_HOST = "Or use an engine on Debian, Ubuntu or Fedora.";

    /** The requirements for the kernel, and for the capabilities that the engine grants. */
    List<Requirement> check(Topology topology, boolean trustsCache) {
        NodeSpec node = Stream.of(topology.nomadClients(Driver.DOCKER), topology.nomadClients(), topology.nodes())
                .flatMap(List::stream)
                .findFirst()
                .orElseThrow();
        // A client that may run privileged tasks has all capabilities that the engine has, whichever these are.
        List<Capability> needed = Components.capabilities(topology, node).stream()
                .map(name -> name.equals(Capability.ALL.name()) ? Capability.SYS_ADMIN : Capability.valueOf(name))
                .distinct()
                .toList();
        boolean needsOverlay = !topology.nomadClients(Driver.DOCKER).isEmpty();
        Path passed = cache.resolve("kernels")
                .resolve(Sha256.of(List.of(
                                String.valueOf(engine.getId()),
                                String.valueOf(engine.getServerVersion()),
                                String.valueOf(engine.getKernelVersion()),
                                String.valueOf(engine.getSecurityOptions()),
                                image,
                                needed,
                                needsOverlay)
                        .toString()));
        if (!trustsCache || !Files.exists(passed)) {
            Optional<Requirement> missing = run(needed, needsOverlay);
            if (missing.isPresent()) {
                return List.of(missing.get());
            }
            remember(passed);
        }
        return List.of(
                Requirement.met(
                        Requirement.KERNEL,
                        engine.getKernelVersion() + " takes a node's rules"
                                + (needsOverlay ? ", and has overlayfs" : "")),
                Requirement.met(Requirement.CAPABILITIES, "granted to a container"));
    }

    private Optional<Requirement> run(List<Capability> needed, boolean needsOverlay) {
        HostConfig host = Unconfined.host(needed.toArray(Capability[]::new)).withNetworkMode("none");
        // A client of the default topology has each kind of rule that any node has.
        Topology usual = Topology.nineNodes();
        String rules = NodeRendering.packetFilter(usual, usual.nomadClients().getFirst()) + OF_FAULTS;
        try (TemporaryContainer container = TemporaryContainer.create(
                docker,
                image,
                settings -> settings.withEntrypoint("sh", "-c", SCRIPT, rules, Boolean.toString(needsOverlay))
                        .withHostConfig(host))) {
            int exitCode = container.run(SECONDS);
            return exitCode == 0
                    ? Optional.empty()
                    : Optional.of(lacking(exitCode, ContainerOutput.log(docker, container.id())));
        } catch (DockerException | DockerClientException e) {
            return Optional.of(
                    Requirement.missing(
                            Requirement.CAPABILITIES,
                            "The engine cannot run a container with the capabilities that nodes need, " + needed + ": "
                                    + String.valueOf(e.getMessage()).strip(),
                            "Use an engine that can grant them. One that runs in a container, such as docker:dind, must be privileged."));
        }
    }

    private Requirement lacking(int exitCode, String output) {
        String kernel = "The kernel " + engine.getKernelVersion() + " of the engine's host ";
        // For each rule that it refuses, nft prints the reason, the rule, and marks below the part that is to blame.
        String words = output.lines().limit(3).map("\n    "::concat).collect(Collectors.joining());
        return switch (exitCode) {
            case NO_RULES ->
                Requirement.missing(
                        Requirement.KERNEL,
                        kernel + "refuses the rules of a node's packet filter:" + words,
                        "Load its modules there: sudo modprobe -a nf_tables nft_ct nft_nat nft_redir nft_chain_nat nft_reject_inet nft_numgen. "
                                + OTHER_HOST);
            case NO_OVERLAY ->
                Requirement.missing(
                        Requirement.KERNEL,
                        kernel + "does not mount overlayfs, which Nomad's docker driver needs:" + words,
                        "Load it there: sudo modprobe overlay. " + OTHER_HOST);
            default ->
                Requirement.missing(
                        Requirement.KERNEL,
                        "A container of the machine image ends with the code " + exitCode + ":" + words,
                        "Remove the image with docker image rm, so that Nonet makes it again for this engine.");
        };
    }

    private static void remember(Path passed) {
        try (UnfinishedFile mark = UnfinishedFile.in(requireNonNull(passed.getParent()))) {
            mark.become(passed);
        } catch (IOException expected) {
            // The next launch tries the kernel again, which takes a second.
        }
    }
}

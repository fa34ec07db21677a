package io.nonet.digitalocean.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.digitalocean.internal.setup.MachineSetUp.Programs;
import io.nonet.digitalocean.internal.ssh.SshMachine;
import io.nonet.image.internal.Publisher;
import io.nonet.image.internal.RecipeFiles;
import io.nonet.image.internal.Trust;
import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets each machine download the official releases, and check them against the publishers' signatures and checksums.
 *
 * @param hashicorp the address of HashiCorp's releases, without a slash at the end
 * @param toxiproxy the address of Toxiproxy's releases, without a slash at the end
 * @param cni the same for the CNI plugins
 * @param hashicorpKey the OpenPGP key that signs HashiCorp's lists of checksums, in ASCII armor
 * @param sums the checksums of Toxiproxy and the CNI plugins, which are not signed
 */
public record DownloadedPrograms(URI hashicorp, URI toxiproxy, URI cni, String hashicorpKey, String sums)
        implements Programs {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Uses the publishers' sites, or the mirrors in environment variables. */
    public static DownloadedPrograms from(Map<String, String> environment) {
        Trust trust = Trust.builtIn();
        return new DownloadedPrograms(
                Publisher.HASHICORP.site(environment),
                Publisher.TOXIPROXY.site(environment),
                Publisher.CNI.site(environment),
                trust.hashicorpKey(),
                trust.checksums());
    }

    @Override
    public void install(SshMachine machine, Topology topology) {
        Versions versions = topology.versions(machine.node());
        String nomad = machine.node().role().runsNomad() ? versions.nomad() : "";
        String vault = topology.vaultNode().equals(Optional.of(machine.node())) ? topology.vaultVersion() : "";
        List<String> arguments = List.of(
                versions.consul(),
                nomad,
                RecipeFiles.version("TOXIPROXY_VERSION"),
                hashicorp.toString(),
                toxiproxy.toString(),
                vault,
                sums,
                machine.node().is(Role.NOMAD_CLIENT) ? RecipeFiles.version("CNI_VERSION") : "",
                cni.toString());
        MachineSetUp.step(
                machine,
                "download the agents",
                LIMIT,
                MachineSetUp.text("download.sh"),
                arguments,
                new ByteArrayInputStream(hashicorpKey.getBytes(UTF_8)));
    }

    @Override
    public void add(SshMachine machine, Agent agent, String version) {
        MachineSetUp.step(
                machine,
                "download " + agent.title() + " " + version,
                LIMIT,
                MachineSetUp.text("download.sh"),
                List.of(
                        agent == Agent.CONSUL ? version : "",
                        agent == Agent.NOMAD ? version : "",
                        "",
                        hashicorp.toString()),
                new ByteArrayInputStream(hashicorpKey.getBytes(UTF_8)),
                "Check that this version is released, and repeat the upgrade.");
    }
}

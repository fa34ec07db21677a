package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.api.ApiValue.Action;
import io.nonet.digitalocean.internal.api.ApiValue.Droplet;
import io.nonet.digitalocean.internal.api.ApiValue.Firewall;
import io.nonet.digitalocean.internal.api.ApiValue.SshKey;
import io.nonet.digitalocean.internal.api.ApiValue.Vpc;
import io.nonet.digitalocean.internal.api.DigitalOceanApi;
import io.nonet.digitalocean.internal.api.DigitalOceanApi.DropletOrder;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.api.Pauses;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the resources of one run: tag, SSH key, VPC, firewall, then the droplets.
 *
 * @param operator the only address that may connect to the droplets
 * @param publicKey opens the droplets; one line, as OpenSSH writes it. No other run may have it, since it is removed with this one.
 */
record DropletCreation(
        DigitalOceanApi api, Pauses pauses, ExactlyOnce once, Quote quote, OperatorAddress operator, String publicKey) {
    /** Five times as long as droplets usually take. */
    private static final Duration DROPLETS_LIMIT = Duration.ofMinutes(5);

    private static final Duration FIREWALL_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofSeconds(4);

    /** How often the actions of late droplets are checked for errors, which costs a call for each droplet. */
    private static final Duration ERROR_CHECK = Duration.ofSeconds(75);

    /** Returns once the firewall protects every droplet: until then no secret may be sent to one. */
    List<NodeDroplet> run() {
        LaunchPlan plan = quote.plan();
        String name = plan.run().resourceName(plan.expires());
        String tag = plan.run().tag();
        String range = quote.range().toString();
        once.create("tag", tag, api::tags, () -> api.createTag(tag));
        SshKey key = once.create("key", name, api::keys, () -> api.createKey(name, publicKey));
        Vpc vpc = once.create("vpc", name, api::vpcs, () -> api.createVpc(name, plan.region(), range));
        Firewall firewall =
                once.create("firewall", name, api::firewalls, () -> api.createFirewall(name, tag, operator.cidr()));
        for (Role role : Role.values()) {
            createDroplets(role, key, vpc);
        }
        List<NodeDroplet> droplets = awaitDroplets();
        awaitFirewall(firewall, droplets);
        return droplets;
    }

    /** A node with several roles has the size and the tag of its {@linkplain NodeSpec#role last} one. */
    private void createDroplets(Role role, SshKey key, Vpc vpc) {
        LaunchPlan plan = quote.plan();
        List<String> names = plan.topology().nodes().stream()
                .filter(node -> node.role() == role)
                .map(NodeSpec::name)
                .toList();
        List<String> tags = plan.run().tags(role, plan.expires());
        for (int from = 0; from < names.size(); from += DropletOrder.MAX_NAMES) {
            once.createAll(
                    "droplet",
                    false,
                    names.subList(from, Math.min(names.size(), from + DropletOrder.MAX_NAMES)),
                    () -> RunResources.droplets(api, plan.run()),
                    missing -> api.createDroplets(new DropletOrder(
                            missing, plan.region(), plan.size(role), quote.image(), key.id(), vpc.id(), tags, "")));
        }
    }

    /** Waits until each node has exactly one droplet, which is active and has both addresses. One API call lists them all. */
    private List<NodeDroplet> awaitDroplets() {
        long start = pauses.nanos();
        long nextErrorCheck = start + ERROR_CHECK.toNanos();
        while (true) {
            pauses.pause(POLL);
            List<Droplet> listed = RunResources.droplets(api, quote.plan().run());
            boolean duplicates = false;
            List<String> waiting = new ArrayList<>();
            List<NodeDroplet> ready = new ArrayList<>();
            for (NodeSpec node : quote.plan().topology().nodes()) {
                List<Droplet> own = listed.stream()
                        .filter(droplet -> droplet.name().equals(node.name()))
                        .toList();
                own.stream().skip(1).forEach(this::deleteDuplicate);
                duplicates |= own.size() > 1;
                if (own.isEmpty()) {
                    waiting.add(node.name() + " is not listed");
                } else if (own.get(0).isReady()) {
                    Droplet droplet = own.get(0);
                    String publicAddress = droplet.publicAddress().orElseThrow();
                    String privateAddress = droplet.privateAddress().orElseThrow();
                    ready.add(new NodeDroplet(node, droplet.id(), publicAddress, privateAddress));
                } else {
                    waiting.add(node.name() + " is " + own.get(0).state());
                }
            }
            if (waiting.isEmpty() && !duplicates) {
                return ready;
            }
            if (pauses.nanos() - start > DROPLETS_LIMIT.toNanos()) {
                throw new EnvironmentUnusableException(
                        "Not every droplet was ready within " + DROPLETS_LIMIT.toMinutes() + " min: "
                                + (waiting.isEmpty() ? "some were made twice" : String.join(", ", waiting)) + ".",
                        "Check status.digitalocean.com, and launch again later or in another region.");
            }
            if (pauses.nanos() > nextErrorCheck) {
                nextErrorCheck = pauses.nanos() + ERROR_CHECK.toNanos();
                requireNoError(listed);
            }
        }
    }

    /** Deletes a second droplet with the same name, which exists if a proxy sent a call on twice. */
    private void deleteDuplicate(Droplet droplet) {
        try {
            api.deleteDropletOnce(droplet.id());
        } catch (DigitalOceanException e) {
            // The API refuses to delete a new droplet for some minutes; the next look tries again.
        }
    }

    private void requireNoError(List<Droplet> listed) {
        List<String> failed = listed.stream()
                .filter(droplet -> !droplet.isReady())
                .filter(droplet -> api.actions(droplet.id()).stream().anyMatch(Action::isErrored))
                .map(Droplet::label)
                .toList();
        if (!failed.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "DigitalOcean could not create " + String.join(", ", failed) + ": the action failed.",
                    "Launch again; if it fails again, choose another region or size.");
        }
    }

    /** Waits until the firewall's rules protect every droplet: it was created before them. */
    private void awaitFirewall(Firewall created, List<NodeDroplet> droplets) {
        long deadline = pauses.nanos() + FIREWALL_LIMIT.toNanos();
        while (true) {
            Firewall current = api.firewall(created);
            List<String> unprotected = current.pendingChanges().stream()
                    .map(change -> droplets.stream()
                            .filter(droplet -> droplet.id() == change.dropletId())
                            .map(droplet -> droplet.node().name())
                            .findFirst()
                            .orElse("droplet " + change.dropletId()))
                    .toList();
            if (current.status().equals("succeeded") && unprotected.isEmpty()) {
                return;
            }
            if (current.status().equals("failed") || pauses.nanos() > deadline) {
                String missing =
                        unprotected.isEmpty() ? "" : ", and it is missing on " + String.join(", ", unprotected);
                throw new EnvironmentUnusableException(
                        "The firewall " + created.name() + " is not on every droplet within "
                                + FIREWALL_LIMIT.toMinutes() + " min: its status is " + current.status() + missing
                                + ".",
                        "Launch again; without the firewall anybody could connect to the droplets.");
            }
            pauses.pause(POLL);
        }
    }
}

/**
 * Launches clusters on DigitalOcean droplets, finds them again, and removes them.
 *
 * <p>Start with {@code DropletProvisioner}. It creates the droplets through {@code DropletCreation}, and {@code MachineSetUp} gives each
 * the contents of the machine image. {@code SshMachine} tunnels to the node's own Toxiproxy, so faults work as on Docker. For an upgrade,
 * the same {@code Programs} add a version; {@code LocalState} tells other processes whether they are downloaded or uploaded.
 * {@code CloudRun} launches droplets for one command, whose tests then use them as a running cluster. For JUnit, {@code TestProvider}
 * chooses a {@code BuildProvisioner}, which keeps all processes of a build within one {@code Budget}.
 *
 * <p>Before it creates anything, {@code DropletProvisioner} starts a {@code Reaper}: a detached JVM that removes the run when its
 * {@code RunEnd} is due. {@code ReaperProcess} gives it a copy of its classes, and the token through a pipe. Its {@code ReaperFolder} is
 * in the user's cache, where {@code OverdueRunRemoval} finds the runs whose reaper has died. {@code Main} and {@code TestProvider} call
 * that for each command and test run.
 *
 * <p>The channels of SSH end with their session, and then nobody knows whether a command has run. So on a droplet {@code streams.pl}
 * outlives its session, and {@code SshTransport} resumes it. A lost session is only a stall.
 *
 * <p>Droplets cost money, and the API has no idempotency keys. So {@code ExactlyOnce} never repeats a call that may have created one.
 * {@code Teardown} finds resources by the tags and names of a {@code RunId} alone, so any host with the token can remove them.
 * {@code DropletRemoval} deletes the droplets before it touches anything that is free, and {@code FirewallUpdate} follows the operator's
 * address. Tests use {@code FakeDigitalOcean}, on which {@code FaultMatrixTest} lets each call fail in each way.
 */
@NullMarked
package io.nonet.digitalocean.internal;

import org.jspecify.annotations.NullMarked;

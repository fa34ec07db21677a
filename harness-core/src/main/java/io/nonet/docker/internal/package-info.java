/**
 * Runs the machines of clusters as containers of a Docker engine.
 *
 * <p>An {@code ImageRecipe} says how one image is made, and its checksum tells whether an engine's copy is up to date. {@code ImageMaker}
 * takes that copy, else pulls the image from the team's repository, and else builds it through the engine's API. Processes that share an
 * engine may share no file, so the {@code BuildLock} is a container. {@code Programs} downloads and checks what goes into an image. Only
 * if that fails, or Debian cannot be pulled, does it run the script {@code images/supply}.
 *
 * <p>{@code EngineChoice} picks the one engine of a process. {@code Preflight} refuses an unfit one before any image is made, and
 * {@code KernelProbe} then tries a node's real rules on it. The jar has its own copy of docker-java, because the user's Testcontainers
 * chooses the version of the original.
 *
 * <p>Commands go to the node itself. Connections go through the {@code RelayContainer}, since they must meet the host's faults and
 * outlive a node's power cut. {@code ClusterAccess} has a cluster's tunnels, and {@code RemoteSockets} serve the traffic to tasks without
 * any port. A {@code GatewayTunnel} leads the other way, for {@code expose} and the browser. Only a kept cluster publishes ports, which
 * {@code HostPorts} chooses so that they outlive a container. A process uses them if it finds them on its own host.
 *
 * <p>{@code Latency} measures stalls by pings, so a test or a round knows that its time limits prove nothing. Whatever has waited in vain
 * asks the engine, and {@code EngineHttpClient} throws if that is the cause.
 *
 * <p>Whatever must not outlast its process has that process's {@code Owner.mark}: a cluster in a volume and in a file of its folder, a
 * temporary container in a label, and a temporary folder in its name. {@code ExistingClusters.keep} takes the mark from a cluster that is
 * to stay. Each launch removes the {@code Leftovers} whose process has certainly ended, so a missing mark never leads to a removal. The
 * process of another container or host cannot be seen, but its relay ends without it. {@code DockerSweep} adds unfinished launches and
 * the clusters of tests, and never one of {@code nonet up}. {@code RemovalWatch} ends work on a cluster that another process has removed.
 */
@NullMarked
package io.nonet.docker.internal;

import org.jspecify.annotations.NullMarked;

package io.nonet.junit;

import io.nonet.client.ClientException;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.IgnoredFolder;
import io.nonet.cluster.internal.OwnServices;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.reset.SchedulerReset;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.internal.snapshot.ClusterSnapshots;
import io.nonet.cluster.internal.snapshot.VaultStorage;
import io.nonet.junit.internal.FailureWords;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.internal.VaultServer;
import io.nonet.topology.versions.internal.VersionFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.awaitility.core.ConditionTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves what a user's cluster holds, before the first reset deletes it. */
final class Backup {
    private static final Logger LOG = LoggerFactory.getLogger(Backup.class);
    /** Beside the clusters' folders, so that it outlives them. No cluster's name begins with a dot. */
    private static final String FOLDER = ".backups";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final RunningCluster cluster;

    Backup(RunningCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Saves snapshots unless the cluster is empty, and logs the command that restores them.
     *
     * @throws EnvironmentUnusableException if that fails; the cluster must not be reset then
     */
    void save() {
        Path backups = cluster.directory().path().resolveSibling(FOLDER);
        Path folder = backups.resolve(
                cluster.name() + "-" + TIME.format(cluster.timeline().instant()));
        try {
            if (!holdsSomething()) {
                return;
            }
            IgnoredFolder.create(backups);
            new Story(cluster.timeline())
                    .step(
                            "save the cluster's data in " + folder,
                            () -> ClusterSnapshots.on(cluster).save(folder));
            if (cluster.topology().vault()) {
                new VaultStorage(cluster, cluster.machines(), cluster.procedure(), cluster.clusterVault(), folder)
                        .save();
            }
        } catch (IOException
                | ConditionTimeoutException
                | ClientException
                | MachineException
                | EnvironmentUnusableException e) {
            throw new EnvironmentUnusableException(
                    "Cannot save the data of cluster " + cluster.name() + " before its reset, so nothing was deleted: "
                            + FailureWords.reason(e),
                    "Check it with nonet status --name " + cluster.name() + ", or use a new cluster.",
                    e);
        }
        LOG.warn("""
                The reset deletes the data of cluster {}. They were saved, and this brings them back:
                  nonet snapshot restore {} --name {}
                It does not bring back the tasks' own files and memory, or services and checks that you registered at an agent.\
                """, cluster.name(), ShellWord.quoted(folder.toString()), cluster.name());
    }

    /** Waits for leaders: the reset may just have started the servers. */
    private boolean holdsSomething() {
        return Waiting.await("an answer of the leaders")
                .atMost(cluster.systems().withSlack(LaunchState.RESET_LIMIT))
                .ignoreExceptionsMatching(e -> e instanceof ClientException call && !call.isIncompleteAnswer())
                .until(
                        () -> (cluster.topology().hasNomad() && inNomad())
                                || (cluster.topology().hasConsul() && inConsul())
                                || (cluster.topology().vault()
                                        && cluster.clusterVault().hasData()),
                        any -> true);
    }

    private boolean inNomad() {
        NomadClient nomad = cluster.nomad().inNamespace("*");
        return !nomad.jobs().list().isEmpty()
                || !nomad.variables().list().isEmpty()
                || cluster.nomad().namespaces().list().size() > 1
                || new SchedulerReset(
                                cluster.nomad(),
                                cluster.systems().nomad().timers().initialScheduler())
                        .isNeeded()
                || (VersionFacts.NODE_POOLS.holdsOnAllServers(cluster.topology())
                        && !cluster.nomad().nodePools().unused().isEmpty())
                || (VersionFacts.DYNAMIC_HOST_VOLUMES.holdsOnAllServers(cluster.topology())
                        && !nomad.hostVolumes().list().isEmpty());
    }

    /** The mesh's entries are of many kinds, so a cluster with a mesh is always saved. */
    private boolean inConsul() {
        ConsulClient consul = cluster.consul();
        return cluster.topology().connect()
                || consul.catalog().services().keySet().stream()
                        .filter(name -> !OwnServices.NAMES.contains(name))
                        .flatMap(name -> consul.catalog().service(name).stream())
                        .anyMatch(service -> !service.serviceId().equals(VaultServer.SERVICE_ID))
                || consul.catalog().nodes().size() > cluster.topology().nodes().size()
                || !consul.sessions().list().isEmpty()
                || !consul.kv().keys("").stream().allMatch(LaunchState.READINESS_KEY::equals);
    }
}

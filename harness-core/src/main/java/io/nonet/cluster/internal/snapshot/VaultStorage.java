package io.nonet.cluster.internal.snapshot;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NodeCopy;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.ClusterVault;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFile.ForeignFileException;
import io.nonet.support.internal.FileErrors;
import io.nonet.topology.internal.VaultServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A copy of Vault's files in a folder of snapshots. Vault itself makes no snapshot of the storage {@code file}. */
public record VaultStorage(
        Cluster cluster, Machines machines, Procedure procedure, ClusterVault clusterVault, Path folder) {
    private static final String ARCHIVE = "vault.tar";
    private static final String TOKEN = "vault.token";
    private static final String DATA = "var/lib/vault";
    private static final String FILES = DATA + " " + VaultServer.UNSEAL_REQUEST.substring(1);

    public void save() throws IOException {
        Path token = folder.resolve(TOKEN);
        if (!OutputFile.isFreeForCopy(token)) {
            throw new ForeignFileException(token);
        }
        Machine machine = machines.ofVault();
        NodeCopy copy = NodeCopy.on(machines, machine.node());
        String there = NodeCopy.temporary();
        try {
            Waiting.uninterruptibly(() -> {
                machine.services().pause(Service.VAULT);
                try {
                    cluster.shell(machine.node()).run("umask 077 && tar -C / -cf " + there + " " + FILES);
                } finally {
                    machine.services().resume(Service.VAULT);
                }
            });
            copy.download(there, folder.resolve(ARCHIVE));
            OwnerOnly.write(token, cluster.vault().token().getBytes(StandardCharsets.UTF_8));
            OutputFile.markCopy(token);
        } finally {
            copy.remove(there);
        }
    }

    /** Does nothing if the folder has no such copy. Safe to repeat. */
    void restore() {
        Path archive = folder.resolve(ARCHIVE);
        if (!Files.exists(archive)) {
            return;
        }
        if (!cluster.topology().vault()) {
            procedure.warn("This cluster has no Vault, so " + archive + " is not restored.");
            return;
        }
        ClusterVault vault = clusterVault;
        NodeCopy copy = NodeCopy.on(machines, machines.ofVault().node());
        NodeShell shell = cluster.shell(machines.ofVault().node());
        String there = NodeCopy.temporary();
        try {
            String token = Files.readString(folder.resolve(TOKEN)).strip();
            copy.upload(archive, there);
            if (!machines.ofVault()
                    .attempt("tar -tf " + there + " " + FILES + " >/dev/null")
                    .succeeded()) {
                throw SnapshotFile.wrong(archive, "it is not whole.");
            }
            machines.ofVault().services().stop(Service.VAULT);
            shell.run("find /" + DATA + " -mindepth 1 -delete && tar -C / -xf " + there + " " + FILES);
            vault.open();
            if (!token.equals(vault.token())) {
                vault.takeOverFrom(token);
            }
            vault.admitNomad();
        } catch (IOException e) {
            throw SnapshotFile.wrong(folder, "it cannot be read: " + FileErrors.fileAndReason(e));
        } finally {
            copy.remove(there);
        }
    }
}

package io.nonet.chaos.internal.fault;

import io.nonet.chaos.FaultException;
import io.nonet.chaos.FullClientDisk;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.topology.Role;
import io.nonet.topology.internal.ClientDisk;

/** The mechanism of {@link FullClientDisk}, which fills the disk of a client's allocations. */
final class DiskFiller extends NodeMechanism<FullClientDisk> {
    static final String FILLER = ClientDisk.FOLDER + "/.nonet-full";

    /** Blocks that are only reserved take no room on the host. */
    private static final String FILL = """
            mountpoint %1$s >&2 && sync -f %1$s && touch %2$s || exit 1
            for size in 1G 32M 1M 32K 4K; do
                while fallocate --offset $(stat -c %%s %2$s) --length $size %2$s 2>/dev/null; do :; done
            done
            """.formatted(ClientDisk.FOLDER, FILLER);

    static final Leftover LEFTOVER =
            new Leftover("[ $agent = nomad ] && rm " + FILLER + " 2>/dev/null", "had a full disk");

    DiskFiller(FullClientDisk fault, Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal) {
        super(fault, cluster, machines, systems, journal);
    }

    @Override
    void checkApplies() {
        if (!cluster.topology().clientDisks() || !machine.node().is(Role.NOMAD_CLIENT)) {
            throw new UnsupportedFaultException(
                    "A full disk for allocations is not supported on " + fault.node()
                            + ": it needs a Nomad client with a disk of its own, since Nonet does not fill yours. Launch the cluster with --client-disks.");
        }
    }

    @Override
    void checkBefore() {
        if (!isLost()) {
            throw new FaultException("The disk of " + fault.node() + " is " + state());
        }
    }

    @Override
    void inject() {
        change(FILL);
    }

    @Override
    void heal() {
        change("rm -f " + FILLER);
    }

    @Override
    String awaitEffect() {
        await("has a full disk", () -> state().contains("No space left"));
        return "a write beside its allocations fails with ENOSPC";
    }

    @Override
    String awaitHealed() {
        await("has room again", this::isLost);
        return "a write beside its allocations succeeds";
    }

    @Override
    boolean isLost() {
        return state().equals("writable");
    }

    @Override
    String state() {
        String error =
                read("dd if=/dev/zero of=%1$s.test bs=4K count=1 status=none 2>&1; rm -f %1$s.test".formatted(FILLER));
        return error.isEmpty() ? "writable" : "not writable: " + error;
    }
}

package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.Service;
import io.nonet.topology.Role;
import io.nonet.topology.internal.ClientDisk;

/** The disk with a client's allocations is full: their folders and their logs. Needs {@linkplain io.nonet.topology.Topology#clientDisks a disk of its own}. */
@JsonTypeName("client-disk")
@AgentFault.Leftover(
        end = "[ $agent = nomad ] && rm " + FullClientDisk.FILLER + " 2>/dev/null",
        problem = "had a full disk")
public record FullClientDisk(String node) implements AgentFault {
    static final String FILLER = ClientDisk.FOLDER + "/.nonet-full";

    /** Blocks that are only reserved take no room on the host. */
    private static final String FILL = """
            mountpoint %1$s >&2 && sync -f %1$s && touch %2$s || exit 1
            for size in 1G 32M 1M 32K 4K; do
                while fallocate --offset $(stat -c %%s %2$s) --length $size %2$s 2>/dev/null; do :; done
            done
            """.formatted(ClientDisk.FOLDER, FILLER);

    public FullClientDisk {
        requireNonNull(node, "node");
    }

    @Override
    public Service service() {
        return Service.NOMAD;
    }

    @Override
    public String kind() {
        return "disk-full";
    }

    @Override
    public String deed() {
        return "writes of allocations fail with ENOSPC";
    }

    @Override
    public Mechanism mechanism(FaultInjector injector) {
        return new Filler(injector);
    }

    private final class Filler extends NodeMechanism {
        Filler(FaultInjector injector) {
            super(injector, FullClientDisk.this);
        }

        @Override
        void checkApplies() {
            if (!cluster.topology().clientDisks() || !machine.node().is(Role.NOMAD_CLIENT)) {
                throw new UnsupportedFaultException(
                        "A full disk for allocations is not supported on " + node
                                + ": it needs a Nomad client with a disk of its own, since Nonet does not fill yours. Launch the cluster with --client-disks.");
            }
        }

        @Override
        void checkBefore() {
            if (!isLost()) {
                throw new FaultException("The disk of " + node + " is " + state());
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
            String error = read(
                    "dd if=/dev/zero of=%1$s.test bs=4K count=1 status=none 2>&1; rm -f %1$s.test".formatted(FILLER));
            return error.isEmpty() ? "writable" : "not writable: " + error;
        }
    }
}

package io.nonet.topology.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;

/** A separate file system for a Nomad client's allocations. It lives in a sparse file, so a fault can fill it without filling the host's disk. */
public final class ClientDisk implements Component {
    public static final String FOLDER = "/var/lib/nomad/alloc";

    ClientDisk() {}

    @Override
    public String name() {
        return "disk";
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return topology.clientDisks() && node.is(Role.NOMAD_CLIENT);
    }

    /** A container does not see the kernel's loop devices. The one that it takes is released with its mount. */
    @Override
    public void write(NodeFiles files) {
        files.beforeNomad.add("mount:" + FOLDER);
        files.service(name(), """
                set -e
                disk=/var/lib/nonet-disk
                [ -e $disk ] || { mkfs.ext4 -qF -m 0 -J size=16 -E lazy_itable_init,lazy_journal_init $disk.new 20G && mv $disk.new $disk; }
                [ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
                if ! mountpoint -q %1$s; then
                    device=$(losetup --find | cut -d ' ' -f 1)
                    [ -e $device ] || mknod $device b $(tr : ' ' </sys/block/${device#/dev/}/dev)
                    mkdir -p %1$s
                    # mount would take another machine's loop device if that has a file of the same name.
                    own=$(mktemp --dry-run $disk.link-XXXXXXXXXX)
                    ln $disk $own
                    mount -o loop,noinit_itable $own %1$s
                    rm $disk.link-*
                fi
                exec sleep infinity
                """.formatted(FOLDER));
    }
}

package io.nonet.cluster.internal.launch;

import io.nonet.cluster.Service;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.config.internal.MachineFiles;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.pki.internal.ClusterSecrets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Says which files a new machine gets. */
public final class NodeContents {
    private NodeContents() {}

    /** The files of a node. A file named {@code down} keeps the machine from starting a service that the node does not run. */
    public static List<MachineFile> files(
            Topology topology, NodeSpec node, Addresses addresses, ClusterSecrets secrets) {
        List<MachineFile> files = new ArrayList<>(MachineFiles.render(topology, node, addresses, secrets));
        Set<Service> unwanted = EnumSet.complementOf(EnumSet.copyOf(Service.of(topology, node)));
        unwanted.remove(Service.VAULT); // not in the image
        for (Service service : unwanted) {
            files.add(new MachineFile("/etc/service/" + service.label() + "/down", "", 0644));
        }
        return files;
    }
}

package io.nonet.topology.pki.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.X509CertificateHolder;

/**
 * The name constraints of a certificate authority: the DNS names and networks for which it may sign. A name permits all below it, too (RFC
 * 5280, 4.2.1.10).
 *
 * @param names empty for the authority of an earlier release, which has no limits
 */
record PermittedNames(List<GeneralName> names) {
    PermittedNames {
        names = List.copyOf(names);
    }

    static PermittedNames of(Topology topology) {
        PermittedNames permitted = new PermittedNames(List.of(network("127.0.0.1/32")));
        List<String> wanted = new ArrayList<>(List.of("localhost", "consul", "nomad"));
        for (NodeSpec node : topology.nodes()) {
            // Letters alone may be a top-level domain, such as "app".
            if (!node.name().matches("[a-z]+|xn--.*")) {
                wanted.add(node.name());
            }
            wanted.addAll(Components.collect(
                    topology, node, component -> component.certificateNames(topology, node).stream()));
        }
        for (String name : wanted) {
            if (!permitted.has(name)) {
                permitted = permitted.and(new GeneralName(GeneralName.dNSName, name));
            }
        }
        return topology.subnet().map(permitted::and).orElse(permitted);
    }

    static PermittedNames read(X509CertificateHolder authority) {
        Extension extension = authority.getExtension(Extension.nameConstraints);
        if (extension == null) {
            return new PermittedNames(List.of());
        }
        return new PermittedNames(Stream.of(
                        NameConstraints.getInstance(extension.getParsedValue()).getPermittedSubtrees())
                .map(GeneralSubtree::getBase)
                .toList());
    }

    PermittedNames and(Subnet subnet) {
        return and(network(subnet.toString()));
    }

    private PermittedNames and(GeneralName name) {
        return new PermittedNames(
                Stream.concat(names.stream(), Stream.of(name)).distinct().toList());
    }

    private static GeneralName network(String cidr) {
        return new GeneralName(GeneralName.iPAddress, cidr);
    }

    /** Whether a certificate may have this name of DNS. */
    boolean has(String name) {
        return names.isEmpty()
                || names.stream()
                        .filter(permitted -> permitted.getTagNo() == GeneralName.dNSName)
                        .anyMatch(permitted -> ("." + name).endsWith("." + permitted.getName()));
    }

    NameConstraints constraints() {
        return new NameConstraints(names.stream().map(GeneralSubtree::new).toArray(GeneralSubtree[]::new), null);
    }
}

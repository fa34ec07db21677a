package io.nonet.jobs.internal.standin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Adapts the networks, addresses and checks of a task group so that they reach its {@link StandIns}, the dummy programs that replace its
 * real tasks.
 */
record StandInNetwork(JobEditor editor, Consumer<String> change) {
    /** Moves some of its ports. */
    void adapt(GroupBlock group) {
        for (GroupBlock.Network network : group.networks()) {
            if (network.mode().startsWith("cni/")) {
                change.accept("a bridge in place of the network " + network.mode());
                editor.at(network.origin()).put("Mode", "bridge");
            }
            separatePorts(network);
        }
        group.allServices().forEach(this::adapt);
    }

    private void adapt(ServiceBlock service) {
        service.proxy().flatMap(ProxyBlock::ownProgram).ifPresent(task -> {
            change.accept("the usual Envoy in Docker for " + service);
            editor.at(task).remove(List.of("Config", "Driver", "User"));
        });
        if (service.proxy().filter(ProxyBlock::isTransparent).isPresent()) {
            change.accept("an ordinary sidecar in place of the transparent proxy of " + service);
            editor.at(service.origin())
                    .findParents("TransparentProxy")
                    .forEach(proxy -> ((ObjectNode) proxy).remove("TransparentProxy"));
        }
        if (service.hasAddress()) {
            change.accept("the address of a stand-in for " + service);
            editor.at(service.origin()).remove("Address");
        }
        for (CheckBlock check : service.checks()) {
            if (check.usesTls() && service.isInNomad()) {
                // Not every version lets its own checks accept any certificate.
                change.accept("plain HTTP for the checks of " + service);
                editor.at(check.origin()).put("Protocol", "http");
            } else if (check.usesTls() && !check.acceptsAnyCertificate()) {
                change.accept("checks accept the certificate of a stand-in");
                editor.at(check.origin()).put("TLSSkipVerify", true);
            }
        }
    }

    /** All host networks of a node have the same address, so only one can have a static port. */
    private void separatePorts(GroupBlock.Network network) {
        Map<Integer, String> owners = new HashMap<>();
        List<Origin> moved = new ArrayList<>();
        for (PortBlock port : network.ports()) {
            if (port.isStatic()
                    && !owners.computeIfAbsent(port.number(), any -> port.hostNetwork())
                            .equals(port.hostNetwork())) {
                change.accept("a dynamic port for " + port.label() + ", since another host network has its number");
                editor.at(network.origin())
                        .withArrayProperty("DynamicPorts")
                        .add(editor.at(port.origin()).deepCopy().put("Value", 0));
                moved.add(port.origin());
            }
        }
        editor.remove(moved);
    }
}

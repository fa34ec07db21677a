package io.nonet.export.internal;

import static java.util.Map.entry;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Scope;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.Snapshots;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.Agent;
import java.util.Map;

/**
 * The names under which a record stores the types of a call's arguments. A type of the JDK has its full name. A type of Nonet has its name
 * in this table, which stays the same when the class is moved or renamed.
 */
final class ArgumentTypes {
    private static final Map<String, Class<?>> TYPES = Map.ofEntries(
            entry("Agent", Agent.class),
            entry("CertificateRotation$Nomad", CertificateRotation.Nomad.class),
            entry("DrainSpec", DrainSpec.class),
            entry("Effect$Bandwidth", Effect.Bandwidth.class),
            entry("Effect$Drop", Effect.Drop.class),
            entry("Effect$Latency", Effect.Latency.class),
            entry("Effect$LimitData", Effect.LimitData.class),
            entry("Effect$Loss", Effect.Loss.class),
            entry("Effect$Refuse", Effect.Refuse.class),
            entry("Effect$Slice", Effect.Slice.class),
            entry("Effect$SlowClose", Effect.SlowClose.class),
            entry("NodeChanges$Address", NodeChanges.Address.class),
            entry("NodeChanges$Data", NodeChanges.Data.class),
            entry("Scope", Scope.class),
            entry("Scope$Protocols", Scope.Protocols.class),
            entry("Scope$Services", Scope.Services.class),
            entry("Snapshots$ForeignJobs", Snapshots.ForeignJobs.class));

    private ArgumentTypes() {}

    /** @throws IllegalArgumentException if the table lacks this type */
    static String name(Class<?> type) {
        if (type.getName().startsWith("java.")) {
            return type.getName();
        }
        for (Map.Entry<String, Class<?>> known : TYPES.entrySet()) {
            if (known.getValue() == type) {
                return known.getKey();
            }
        }
        throw new IllegalArgumentException("No stored name for " + type);
    }

    /** The type of Nonet that has this name. Earlier releases have put its package before the name, which is ignored. */
    static Class<?> type(String name) {
        Class<?> type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null) {
            throw new WrongFileException(
                    "Cannot export the record: expected a known type in a call, found " + VisibleText.of(name));
        }
        return type;
    }
}

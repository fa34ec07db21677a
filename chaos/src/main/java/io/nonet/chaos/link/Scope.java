package io.nonet.chaos.link;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.Port;
import java.util.Locale;

/**
 * The part of the traffic that a network fault affects. If an effect is possible for only one of two protocols, it applies to that one
 * alone.
 */
public record Scope(Protocols protocols, Services services) {
    /** All traffic between agents, and between the host and agents. */
    public static final Scope ALL = new Scope(Protocols.BOTH, Services.ALL);

    public Scope {
        requireNonNull(protocols, "protocols");
        requireNonNull(services, "services");
    }

    public enum Protocols {
        TCP,
        UDP,
        BOTH
    }

    /** The system whose traffic is affected. */
    public enum Services {
        CONSUL,
        NOMAD,
        ALL
    }

    boolean tcp() {
        return protocols != Protocols.UDP;
    }

    boolean udp() {
        return protocols != Protocols.TCP;
    }

    public boolean includes(Port port) {
        // The name of a port begins with that of the agent, such as CONSUL_RPC.
        return services == Services.ALL || port.name().startsWith(services.name());
    }

    /** Returns a text such as {@code tcp of consul}. */
    @Override
    public String toString() {
        String of = services == Services.ALL ? "" : " of " + services.name().toLowerCase(Locale.ROOT);
        return (protocols == Protocols.BOTH ? "tcp and udp" : protocols.name().toLowerCase(Locale.ROOT)) + of;
    }
}

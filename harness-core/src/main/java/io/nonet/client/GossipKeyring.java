package io.nonet.client;

import java.util.Set;

/** The keys that encrypt the gossip of Consul or Nomad. A change fails unless all members that count as alive have made it. */
public interface GossipKeyring {
    /** The keys that any member has. */
    Set<String> keys();

    /** Lets the members accept a key. */
    void install(String key);

    /** Lets them send with a key that is installed. */
    void use(String key);

    /** Removes a key that they do not send with. */
    void remove(String key);
}

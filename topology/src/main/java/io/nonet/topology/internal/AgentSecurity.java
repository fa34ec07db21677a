package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import java.util.Map;

/** What the agents demand of a caller while they have the user's own files, and not those of Nonet. */
public interface AgentSecurity {
    /** Whether this agent has the user's files. */
    boolean areUsers(Agent agent);

    boolean hasAcls(Agent agent);

    /** Whether a call needs a token, now or before the files change again. */
    boolean needsToken(Agent agent);

    /** The policies of Consul's tokens, by the names of the tokens. */
    Map<String, String> consulTokens();
}

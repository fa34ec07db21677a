package io.nonet.cluster.internal.running;

import io.nonet.client.ApiException;
import java.util.List;

/** Tells an agent's refusal of a call, by its ACLs or its limits, from other failures. */
final class AgentRefusals {
    private AgentRefusals() {}

    /** Whether an agent has refused a call for its token or a limit. Until its leader has ACLs, a server with ACLs knows no token. */
    static boolean isRefusal(RuntimeException failure) {
        return failure instanceof ApiException answer
                && (List.of(401, 403, 413, 429).contains(answer.status())
                        || answer.body().matches("(?s).*(ACL|rate limit).*"));
    }
}

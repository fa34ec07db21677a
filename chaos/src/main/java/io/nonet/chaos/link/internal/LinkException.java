package io.nonet.chaos.link.internal;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** The links of a node cannot be changed or checked. The message names the node, the operation and the error. */
public final class LinkException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public LinkException(String node, String what, @Nullable Throwable cause) {
        super(node + ": " + what, cause);
    }
}

package io.nonet.digitalocean.internal;

import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.api.Exchange.Call;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import java.io.IOException;

/** Simulates that the process is killed during a call: that call and all later ones throw {@link Killed}. */
final class KillingExchange implements Exchange {
    private final Exchange target;
    private final int killedAt;
    private final boolean carriedOut;
    private int calls;

    /** An error, so that no code handles it as a failed call. */
    static final class Killed extends Error {
        private static final long serialVersionUID = 1L;

        private Killed(int call) {
            super("killed at call " + call);
        }
    }

    /**
     * @param killedAt the number of the call; the first has number 1
     * @param carriedOut whether the API still carries out this call
     */
    KillingExchange(Exchange target, int killedAt, boolean carriedOut) {
        this.target = target;
        this.killedAt = killedAt;
        this.carriedOut = carriedOut;
    }

    @Override
    public Reply send(Call call) throws IOException {
        calls++;
        if (calls == killedAt && carriedOut) {
            target.send(call);
        }
        if (calls >= killedAt) {
            throw new Killed(calls);
        }
        return target.send(call);
    }

    /** Whether the process was not killed yet. */
    boolean survived() {
        return calls < killedAt;
    }
}

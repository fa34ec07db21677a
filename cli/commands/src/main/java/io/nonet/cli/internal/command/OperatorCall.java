package io.nonet.cli.internal.command;

import io.nonet.operator.Operator;

/** A command that is one call of an {@link Operator}. */
public interface OperatorCall {
    /**
     * Makes the call that the command line describes. It reads no file and no cluster, and does not look at the result: the operator may only
     * note the call.
     */
    void call(Operator operator);
}

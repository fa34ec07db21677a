package io.nonet.observe;

/** The result of a run, which is one recorded test or command. */
public enum Verdict {
    /** All checks passed, and could have failed. */
    PASSED,
    /** A check failed. */
    FAILED,
    /** The run shows neither success nor failure, for example because a judge ran out of time. */
    INCONCLUSIVE,
    /** The checks prove nothing: a fault had no effect, or there was too little traffic. */
    VACUOUS,
    /** The environment does not support the scenario. */
    UNSUPPORTED
}

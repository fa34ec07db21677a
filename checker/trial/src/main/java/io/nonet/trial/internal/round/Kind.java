package io.nonet.trial.internal.round;

/** How severely a disturbance affects a job, which decides what the job must withstand to pass. */
public enum Kind {
    /** Instances crash: their requests may fail, but others must answer. */
    CRASH,
    /** Nomad stops instances: no request may fail. */
    GRACEFUL,
    /** No task is affected: all of them must go on, and no request may fail. */
    INDIRECT,
    /** No job can answer all requests. It must come back, and the disturbance itself judges the rest. */
    OUTAGE
}

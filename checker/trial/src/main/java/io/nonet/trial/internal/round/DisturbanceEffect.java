package io.nonet.trial.internal.round;

/**
 * The effects that a disturbance can have on jobs, such as killing a task. Verdicts and advice depend on these, and never on a
 * disturbance's name.
 */
public enum DisturbanceEffect {
    /** It kills a task. */
    KILLS_TASK,
    /** It makes a task hang. */
    FREEZES_TASK,
    /** It has a task fail again and again. */
    USES_UP_ATTEMPTS,
    /** Nomad moves instances, as in a drain. */
    DRAINS,
    /** It rolls out a new version. */
    UPDATES,
    /** That version is broken on purpose. */
    BREAKS_RELEASE,
    /** That version comes from another file. */
    CHANGES_FILE,
    /** That file is the old one, which nobody can change any more. */
    GOES_BACK,
    /** The instances on one client are gone, or cannot be found. */
    HITS_CLIENT,
    /** Nomad would run the client's instances elsewhere. */
    TAKES_CLIENT_AWAY,
    /** All clients lose Nomad's servers for a while. */
    DISCONNECTS_CLIENTS,
    /** Members of a replicated store cannot reach each other, and go on running. */
    CUTS_PEERS,
    /** The instances in one datacenter are gone. */
    HITS_DATACENTER,
    /** It ends tasks without Nomad's asking, or has a finding of its own for that. */
    ENDS_TASKS,
    /** Nothing runs for a while, not even Nonet's relay. */
    CUTS_ALL_POWER,
    /** It gives the jobs values with which they need not work. */
    MAKES_UP_VALUES
}

package io.nonet.cluster.internal.running;

import java.util.List;

/** Something that must hold in a ready cluster. */
interface ReadyCondition {
    /** What is wrong, with the values found; empty if the condition holds. An exception means that it does not hold. */
    List<String> problems();
}

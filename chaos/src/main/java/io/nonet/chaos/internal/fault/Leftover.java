package io.nonet.chaos.internal.fault;

/**
 * What a type of fault leaves on a node, so that {@code nonet heal} can end it even without a record of it. Stopped and frozen services need none.
 *
 * @param end a shell script that ends the fault of the agent named {@code $agent}. Its last command succeeds only if there was one
 * @param problem what was wrong with the agent, such as {@code had a failing disk}
 */
record Leftover(String end, String problem) {}

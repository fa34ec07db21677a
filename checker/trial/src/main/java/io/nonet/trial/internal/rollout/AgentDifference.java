package io.nonet.trial.internal.rollout;

import io.nonet.topology.Agent;

/**
 * One setting, or the version of an agent.
 *
 * @param key empty for a version
 * @param value the next one, if Nonet honours it; else empty
 * @param words for people; they have no value that Nonet replaces
 */
public record AgentDifference(Agent agent, String key, String value, String words, boolean isRehearsed) {}

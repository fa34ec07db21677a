package io.nonet.cli.internal.record;

import java.util.List;

/**
 * The recorded commands of a cluster that {@code nonet up} left running, written as one script or JUnit test that replays them.
 *
 * @param notes how the replay differs from what happened, in sentences; the text has them as comments
 */
public record Export(String text, List<String> notes) {}

/**
 * Histories of client operations, read from files and runs.
 *
 * <p>{@link io.nonet.histories.internal.history.Histories} is the entry point. Each format is read as events, of which {@code HistoryBuilder} makes
 * the operations of a {@link io.nonet.histories.internal.history.History}.
 */
@NullMarked
package io.nonet.histories.internal.history;

import org.jspecify.annotations.NullMarked;

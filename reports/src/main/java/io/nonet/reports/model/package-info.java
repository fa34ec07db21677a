/**
 * Reads a run file into a {@link io.nonet.reports.model.RunReport}, which all report formats use.
 *
 * <p>{@code AgentHistory} gives every kind of run its leaders, members and restarts, which {@code LoggedHistory} derives from the agents'
 * logs. An idle agent logs nothing, so each machine's {@code Pulse} notes there when the machine did not run, and {@code Absences} lays
 * those times over the lanes. Only {@code OlderRuns} derives facts from sentences, for the fields that older files lack.
 */
@NullMarked
package io.nonet.reports.model;

import org.jspecify.annotations.NullMarked;

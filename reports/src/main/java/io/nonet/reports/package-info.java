/**
 * Makes reports from run files, for people and for other programs.
 *
 * <p>{@link io.nonet.reports.model.RunReader} reads a run file into a {@link io.nonet.reports.model.RunReport}. {@link
 * io.nonet.reports.ReportFormat} turns that into text in each format; {@link io.nonet.reports.internal.html.Page} renders the web page with the
 * template {@code run.jte}. {@link io.nonet.reports.RunIndex} writes the files.
 */
@NullMarked
package io.nonet.reports;

import org.jspecify.annotations.NullMarked;

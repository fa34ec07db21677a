/** Tells in sentences what happened in a run, for all formats. */
@NullMarked
package io.nonet.reports.summary.internal;

import org.jspecify.annotations.NullMarked;

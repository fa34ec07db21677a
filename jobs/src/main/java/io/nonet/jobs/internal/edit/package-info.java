/** Writes advice into the text of a job file. Not part of the API. */
@NullMarked
package io.nonet.jobs.internal.edit;

import org.jspecify.annotations.NullMarked;

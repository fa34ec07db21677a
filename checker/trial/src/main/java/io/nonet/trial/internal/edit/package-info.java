/** Writes advice into the text of a job file, and keeps all else as it is. */
@NullMarked
package io.nonet.trial.internal.edit;

import org.jspecify.annotations.NullMarked;

/** Judges a recorded round. Pure functions: nothing here asks a cluster. */
@NullMarked
package io.nonet.trial.internal.verdict;

import org.jspecify.annotations.NullMarked;

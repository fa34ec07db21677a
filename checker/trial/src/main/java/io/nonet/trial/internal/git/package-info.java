/** The user's Git, and old versions of job files from it. */
@NullMarked
package io.nonet.trial.internal.git;

import org.jspecify.annotations.NullMarked;

/** The search for the changes with which jobs do better. */
@NullMarked
package io.nonet.trial.internal.fix;

import org.jspecify.annotations.NullMarked;

/** Jobs of Nonet's own that survive everything, which show whether a failure is the fault of the user's job. */
@NullMarked
package io.nonet.trial.internal.control;

import org.jspecify.annotations.NullMarked;

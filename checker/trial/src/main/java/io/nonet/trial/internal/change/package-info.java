/** What a rehearsal reads of a cluster before and after a change of its agents. */
@NullMarked
package io.nonet.trial.internal.change;

import org.jspecify.annotations.NullMarked;

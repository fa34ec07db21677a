/** Writes numbered records to a job's database or broker in its own protocol, and reads them back. */
@NullMarked
package io.nonet.trial.internal.store;

import org.jspecify.annotations.NullMarked;

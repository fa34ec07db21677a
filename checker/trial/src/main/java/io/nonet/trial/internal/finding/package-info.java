/** The tables of all that a trial can find, and of all changes that it can advise. */
@NullMarked
package io.nonet.trial.internal.finding;

import org.jspecify.annotations.NullMarked;

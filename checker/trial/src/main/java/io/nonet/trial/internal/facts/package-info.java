/** What is true of a job, a group and a service in one round, derived once from its record. Facts have no findings. */
@NullMarked
package io.nonet.trial.internal.facts;

import org.jspecify.annotations.NullMarked;

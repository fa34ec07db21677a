/** Has Nomad parse a job file. */
@NullMarked
package io.nonet.jobs.internal.parse;

import org.jspecify.annotations.NullMarked;

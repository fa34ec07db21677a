/** Reads the parts of a job's JSON. Not part of the API: it may change in any release. */
@NullMarked
package io.nonet.scenarios.workload.internal;

import org.jspecify.annotations.NullMarked;

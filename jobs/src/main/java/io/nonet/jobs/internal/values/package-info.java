/** Keeps the values that users give their jobs out of messages and runs. */
@NullMarked
package io.nonet.jobs.internal.values;

import org.jspecify.annotations.NullMarked;

/** Turns the record of a kept cluster into a replay, and writes that as a shell script or as a JUnit test. */
@NullMarked
package io.nonet.export.internal;

import org.jspecify.annotations.NullMarked;

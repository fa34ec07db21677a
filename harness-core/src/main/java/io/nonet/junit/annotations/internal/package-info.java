/** Reads the annotations of tests and scenarios. */
@NullMarked
package io.nonet.junit.annotations.internal;

import org.jspecify.annotations.NullMarked;

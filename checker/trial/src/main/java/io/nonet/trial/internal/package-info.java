/** The implementation of {@code Trial}. The packages below follow the course of a trial. */
@NullMarked
package io.nonet.trial.internal;

import org.jspecify.annotations.NullMarked;

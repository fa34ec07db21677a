/** The parts of the module that are not promised: they may change in any release. */
@NullMarked
package io.nonet.jobs.internal;

import org.jspecify.annotations.NullMarked;

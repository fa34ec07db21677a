/** What trials and reports share about observations, and programs are not promised. */
@NullMarked
package io.nonet.observe.internal;

import org.jspecify.annotations.NullMarked;

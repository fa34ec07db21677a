/** Measures how long Nonet takes for launches, faults, recording, judging and reports. */
@NullMarked
package io.nonet.bench;

import org.jspecify.annotations.NullMarked;

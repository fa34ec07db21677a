/** What a user sets, whether by options or in {@code nonet.yaml}. */
@NullMarked
package io.nonet.jobs.internal.settings;

import org.jspecify.annotations.NullMarked;

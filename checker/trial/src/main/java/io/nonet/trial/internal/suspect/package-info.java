/** What a job file and its images suggest before anything runs. */
@NullMarked
package io.nonet.trial.internal.suspect;

import org.jspecify.annotations.NullMarked;

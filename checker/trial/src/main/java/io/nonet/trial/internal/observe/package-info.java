/** Watches the jobs, their files and the cluster while a disturbance runs. */
@NullMarked
package io.nonet.trial.internal.observe;

import org.jspecify.annotations.NullMarked;

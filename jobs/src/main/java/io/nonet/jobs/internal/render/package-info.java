/** Templates of job files: their languages, their variables, and the commands that render them. */
@NullMarked
package io.nonet.jobs.internal.render;

import org.jspecify.annotations.NullMarked;

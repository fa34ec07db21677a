/** What a fix means for the user's files: a diff, and their new texts. */
@NullMarked
package io.nonet.pipeline.internal.fix;

import org.jspecify.annotations.NullMarked;

/** The last step: from what was seen of jobs to their findings, with files and lines. */
@NullMarked
package io.nonet.pipeline.internal.findings;

import org.jspecify.annotations.NullMarked;

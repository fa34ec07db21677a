/** The result of a repository's jobs, and its formats for CI. */
@NullMarked
package io.nonet.pipeline.internal.report;

import org.jspecify.annotations.NullMarked;

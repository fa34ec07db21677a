/** The jobs of {@code nonet.yaml}, and which of them a change concerns. It needs no cluster. */
@NullMarked
package io.nonet.pipeline.internal.repository;

import org.jspecify.annotations.NullMarked;

/** Small helpers for texts, files and services, which know nothing of clusters. */
@NullMarked
package io.nonet.support.internal;

import org.jspecify.annotations.NullMarked;

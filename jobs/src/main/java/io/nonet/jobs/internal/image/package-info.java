/** The way of an image from a registry, through the user's engine, to a cluster's clients. */
@NullMarked
package io.nonet.jobs.internal.image;

import org.jspecify.annotations.NullMarked;

/** Compares what templates read from Vault with what Vault has. Not part of the API. */
@NullMarked
package io.nonet.jobs.internal.vault;

import org.jspecify.annotations.NullMarked;

/** A client for the part of Vault's HTTP API that jobs and tests need, as in Vault 1.13. */
@NullMarked
package io.nonet.client.vault;

import org.jspecify.annotations.NullMarked;

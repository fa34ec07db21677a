/** The client for DigitalOcean's API v2: resources, errors, rate limit and retries. */
@NullMarked
package io.nonet.digitalocean.internal.api;

import org.jspecify.annotations.NullMarked;

/** Launches clusters on DigitalOcean droplets, finds them again, and removes them. */
@NullMarked
package io.nonet.digitalocean.internal;

import org.jspecify.annotations.NullMarked;

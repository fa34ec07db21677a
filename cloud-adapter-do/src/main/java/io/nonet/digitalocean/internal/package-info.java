/** What the launches of commands and of tests share. It may change in any release. */
@NullMarked
package io.nonet.digitalocean.internal;

import org.jspecify.annotations.NullMarked;

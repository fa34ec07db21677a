/** Runs the jobs that come with Nonet on any clients. May change in any release. */
@NullMarked
package io.nonet.chaos.internal;

import org.jspecify.annotations.NullMarked;

/** Helpers that several packages of this artifact share. They are not part of the API, and may change in any release. */
@NullMarked
package io.nonet.scenarios.internal;

import org.jspecify.annotations.NullMarked;

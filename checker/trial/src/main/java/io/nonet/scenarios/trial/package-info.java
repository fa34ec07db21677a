/** Tells whether jobs survive failures and maintenance: what {@code nonet try} does, as a call. Begin with {@link Trial}. */
@NullMarked
package io.nonet.scenarios.trial;

import org.jspecify.annotations.NullMarked;

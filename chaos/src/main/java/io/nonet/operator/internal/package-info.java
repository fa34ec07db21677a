/** What the command line shares with the operator, and users do not need. */
@NullMarked
package io.nonet.operator.internal;

import org.jspecify.annotations.NullMarked;

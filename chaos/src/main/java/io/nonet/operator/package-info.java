/** All that the commands do to a running cluster, as the methods of {@link io.nonet.operator.Operator}. */
@NullMarked
package io.nonet.operator;

import org.jspecify.annotations.NullMarked;

/** Commands that do to a running cluster what its operator would: {@code nonet configure}, {@code cp}, {@code node}, {@code snapshot}, {@code rotate}. */
@NullMarked
package io.nonet.cli.internal.operate;

import org.jspecify.annotations.NullMarked;

/** Commands that test clusters, judge histories, and write reports: {@code nonet scenario}, {@code nonet torture} and the like. */
@NullMarked
package io.nonet.cli.internal.test;

import org.jspecify.annotations.NullMarked;

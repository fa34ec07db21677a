/** Commands that inject faults into a running cluster, and heal them: {@code nonet partition}, {@code nonet heal} and the like. */
@NullMarked
package io.nonet.cli.internal.fault;

import org.jspecify.annotations.NullMarked;

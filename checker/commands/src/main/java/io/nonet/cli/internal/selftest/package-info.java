/** Tries what Nonet relies on with a cluster's versions and this computer, and compares them with the table of facts. */
@NullMarked
package io.nonet.cli.internal.selftest;

import org.jspecify.annotations.NullMarked;

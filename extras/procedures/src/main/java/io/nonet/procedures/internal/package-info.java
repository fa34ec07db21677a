/** An operator's procedures: upgrades, changes of nodes and of settings, snapshots and rotations. */
@NullMarked
package io.nonet.procedures.internal;

import org.jspecify.annotations.NullMarked;

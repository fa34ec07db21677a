/** Injects, proves and heals faults. Each type of fault has one mechanism here. */
@NullMarked
package io.nonet.chaos.internal.fault;

import org.jspecify.annotations.NullMarked;

/** Scenarios that do an operator's procedure step by step under load, each also with its classic mistake. */
@NullMarked
package io.nonet.scenarios.drills;

import org.jspecify.annotations.NullMarked;

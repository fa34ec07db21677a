/** The rules of the judge, one in each file. Start with {@link io.nonet.trial.internal.rules.Rules}, which lists them. */
@NullMarked
package io.nonet.trial.internal.rules;

import org.jspecify.annotations.NullMarked;

package io.nonet.client.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field that an agent's answer may lack; it is then zero, empty or null. All other fields of an answer's record are required.
 *
 * <p>Use it if a supported version leaves the field out: because it is empty (Go's {@code omitempty}, also for a whole struct), in a
 * list, or because the field is newer. Also use it for a detail that Nonet never reads, so that its loss stops no launch or test.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface MayBeAbsent {}

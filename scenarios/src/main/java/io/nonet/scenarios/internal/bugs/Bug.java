package io.nonet.scenarios.internal.bugs;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes a test that reproduces a known bug of Consul or Nomad, for {@code nonet bug}. Its tag is the bug's name: the project, and the
 * number of its issue or pull request.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Bug {
    /** What goes wrong, in a few words. */
    String summary();

    /** A version of that project on which the test was seen to fail. */
    String seenIn();

    /** One on which it was seen to pass; empty if all that Nonet was tested with have the bug. */
    String goneIn() default "";
}

package io.nonet.junit.internal;

import io.nonet.cluster.internal.Capability;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Describes a test class that is a scenario, for {@code nonet scenario list}. Used together with {@code NonetTest}. Its tests have the tag {@code scenario}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Tag("scenario")
public @interface Scenario {
    /** The name for {@code nonet scenario run}, such as {@code node-drain}: lower-case words with hyphens. It never changes. */
    String name();

    /** What it shows, as a sentence of at most 72 characters with a full stop. */
    String summary();

    /** The typical duration of all its tests on two cores, without the launch of a cluster. */
    int typicalSeconds();

    /** Why it cannot run on a cluster with ACLs, such as {@code its load balancers have no tokens}; empty if it can. */
    String notWithAcl() default "";

    /** What its provider must support. A command checks this before it spends money on a cluster. */
    Capability[] requires() default {};

    /** The versions of Consul that it runs on, such as {@code >= 1.14, < 1.20}; all if empty. */
    String consul() default "";

    /** The versions of Nomad that it runs on; all if empty. */
    String nomad() default "";
}

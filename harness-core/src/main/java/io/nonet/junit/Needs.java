package io.nonet.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What a test needs of its cluster. A class with this annotation also runs on other nodes than those of its {@link NonetTest}, such as a
 * running cluster's or those of {@code --layout}. On a method it adds what that test needs.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface Needs {
    /** The least number of Nomad servers, and of Consul servers if there is Consul. */
    int servers() default 1;

    /** The least number of Nomad clients. */
    int clients() default 0;

    /** Whether those clients must be able to run the jobs that come with Nonet: all have the driver {@code raw_exec}, or all {@code docker}. */
    boolean shippedJobs() default false;

    boolean consul() default false;

    /** Exactly three clients, in the datacenter {@code dc1} and the default pool, with the driver {@code raw_exec}. */
    boolean usualClients() default false;
}

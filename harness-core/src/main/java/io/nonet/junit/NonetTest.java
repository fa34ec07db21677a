package io.nonet.junit;

import io.nonet.cluster.Keep;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test of a class a running cluster with a clean state.
 *
 * <pre>{@code
 * @NonetTest
 * class PaymentsTest {
 *     @Test
 *     void survivesTheLossOfAClient(Cluster cluster, NomadClient nomad, Story story) { … }
 * }
 * }</pre>
 *
 * <p>{@link NonetExtension} describes the parameters, the reset between tests and the records.
 */
@Target({ElementType.TYPE, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(NonetExtension.class)
public @interface NonetTest {
    /**
     * The topology file: a resource, relative to the class or with a leading slash from the root, or else a file relative to the working
     * directory. Empty for the default nine nodes.
     */
    String config() default "";

    /** A folder with the files of your agents, found as {@link #config} is. The cluster gets their roles and behaviour. Empty for the topology's. */
    String like() default "";

    /** The nodes by name: {@code nine}, {@code three} or {@code single}; empty for the topology's. */
    String layout() default "";

    /** Whether the cluster is one of Nomad without Consul, even if the topology has Consul. */
    boolean noConsul() default false;

    /** Whether the cluster is one of Consul without Nomad: three servers, or one with the layout {@code single}. */
    boolean noNomad() default false;

    /** Whether the cluster has ACLs, even if the topology has none. The test's clients have the operator's tokens. */
    boolean acl() default false;

    /** Whether tasks can call the agents in plain HTTP, even if the topology does not say so. */
    boolean plainApi() default false;

    /** Whether Consul's service mesh is on, even if the topology does not say so. */
    boolean connect() default false;

    /** Whether the cluster has Vault, even if the topology does not say so. */
    boolean vault() default false;

    /**
     * Whether nothing leaves the cluster's network, even if the topology does not say so. A running cluster that is not offline is refused,
     * and so are droplets.
     */
    boolean offline() default false;

    /**
     * The hosts outside the cluster that its tasks may reach, besides those of the topology: names, IPv4 addresses and networks, or {@code
     * all}. By default they reach none. A running cluster that does not allow them is refused.
     */
    String[] allow() default {};

    /** The version of Consul, such as {@code 1.15.4}; empty for the topology's. */
    String consul() default "";

    /** The version of Nomad, such as {@code 1.5.6}; empty for the topology's. */
    String nomad() default "";

    /** Whether each test gets a new cluster, removed after it, instead of one that it shares with other tests. */
    boolean fresh() default false;

    /**
     * Whether the test also works on a running cluster with more servers than the topology. For tests that ask for one server of each kind
     * only to avoid elections.
     */
    boolean moreServers() default false;

    /** What is kept after a test; the system property {@code nonet.keep} overrides it. */
    Keep keep() default Keep.ON_FAILURE;
}

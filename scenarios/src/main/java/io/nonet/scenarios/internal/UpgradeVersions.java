package io.nonet.scenarios.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.junit.annotations.internal.ScenarioDescription;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.util.Properties;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The versions of a scenario that upgrades an agent: from the system property {@code nonet.AGENT.SCENARIO} to {@code nonet.upgrade.AGENT}.
 *
 * <p>As an extension it checks the pair, and builds the image with the new version, before the test's cluster is launched. The test's tag
 * names the agent.
 */
public final class UpgradeVersions implements TestInstancePreConstructCallback {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeVersions.class);

    private static String targetProperty(Agent agent) {
        return "nonet.upgrade." + agent.label();
    }

    /** The version to upgrade to; without the property, the default version. */
    public static String target(Agent agent) {
        return target(agent, System.getProperties());
    }

    private static String target(Agent agent, Properties properties) {
        return properties.getProperty(targetProperty(agent), Versions.DEFAULT.of(agent));
    }

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        Class<?> test = context.getRequiredTestClass();
        if (context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(Topology.class))
                        .get(test)
                != null) {
            // The command nonet scenario run has chosen the topology, checked the pair and built the images.
            return;
        }
        for (Agent agent : Agent.values()) {
            if (context.getTags().contains(agent.label())) {
                Topology upgraded = upgraded(ScenarioDescription.of(test), agent, System.getProperties());
                if (!target(agent).equals(Versions.DEFAULT.of(agent))) {
                    DockerProvisioner.connect().prepare(upgraded, LOG::info);
                }
            }
        }
    }

    /**
     * The scenario's cluster after the upgrade of an agent.
     *
     * @throws EnvironmentUnusableException if the upgrade is not supported, or changes nothing
     * @throws io.nonet.topology.TopologyException if a property is not a version
     */
    public static Topology upgraded(ScenarioDescription scenario, Agent agent, Properties properties) {
        Topology before = scenario.topology();
        for (Agent each : Agent.values()) {
            String versions = properties.getProperty(startProperty(scenario, each), "");
            for (String version : versions.isEmpty() ? new String[0] : versions.split(",", -1)) {
                before = before.withVersion(each, version);
            }
        }
        String target = target(agent, properties);
        Topology after = before.withVersions(before.versions().with(agent, target));
        String start = before.versionsOf(agent);
        if (start.equals(target) || !start.equals(before.versions().of(agent))) {
            throw new EnvironmentUnusableException(
                    "Cannot upgrade " + agent.title() + " from " + start + " to " + target + ".",
                    "Set " + startProperty(scenario, agent) + " to one version, and " + targetProperty(agent)
                            + " to a newer one.");
        }
        VersionCheck.requireUsable(before);
        VersionCheck.requireUpgradable(before, after);
        return after;
    }

    private static String startProperty(ScenarioDescription scenario, Agent agent) {
        return "nonet." + agent.label() + "." + scenario.name();
    }
}

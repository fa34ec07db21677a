package io.nonet.agentfiles.internal.derive;

import io.nonet.topology.ClientSettings;
import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import io.nonet.topology.names.internal.LinuxCapabilities;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the configuration of one of the user's Nomad clients ({@code --like}), and derives the {@link ClientSettings} of the test node that
 * imitates it.
 */
final class DerivedClient {
    /** Paths that mean the same on every machine. */
    private static final Pattern OF_EVERY_MACHINE =
            Pattern.compile("/|(/var)?/run/docker\\.sock|/(proc|sys|dev|var/log|etc/ssl/certs|etc/localtime)/?|"
                    + HostVolume.SHARED + "(/[\\w-]+){0,9}");

    private DerivedClient() {}

    /** Always with its datacenter and its drivers. */
    static ClientSettings of(ConfiguredAgent user, HonouredSettings filter, FolderMessages remarks) {
        AgentSettings settings = user.settings();
        AgentSettings honoured = filter.of(user);
        NodeGroup group = NodeGroup.named("client").runs(Role.NOMAD_CLIENT).datacenter("dc1");
        Map<String, AgentSetting> volumes = new LinkedHashMap<>();
        Set<String> networks = new HashSet<>();
        try {
            for (AgentSetting setting : settings.all()) {
                List<String> path = setting.path();
                if (setting.isWithin("client.host_volume")
                        && path.size() == 4
                        && path.get(3).equals("path")) {
                    volumes.put(path.get(2), setting);
                } else if (setting.isWithin("client.host_network")
                        && path.size() == 3
                        && !path.get(2).equals("default")
                        && networks.add(path.get(2))) {
                    group.hostNetwork(path.get(2));
                } else if (setting.isWithin("client.meta")
                        && path.size() == 3
                        && !setting.key().matches("client\\.meta\\.connect\\.\\w+_image")) {
                    group.meta(path.get(2), filter.metadata(setting));
                }
            }
            Map<String, String> folders = new HashMap<>();
            volumes.forEach((name, path) -> group.hostVolume(new HostVolume(
                    name,
                    folders.computeIfAbsent(
                            path.text(), own -> OF_EVERY_MACHINE.matcher(own).matches() ? own : "/srv/volumes/" + name),
                    settings.isOn(path.key().replaceFirst("path$", "read_only"), false))));
            settings.text("datacenter").filter(name -> !name.isEmpty()).ifPresent(group::datacenter);
            settings.text("client.node_class").filter(name -> !name.isEmpty()).ifPresent(group::nodeClass);
            settings.text("client.node_pool")
                    .filter(name -> !name.matches("default|"))
                    .ifPresent(group::pool);
            settings.positive("client.cpu_total_compute").ifPresent(group::cpu);
            settings.positive("client.memory_total_mb").ifPresent(group::memory);
            group.privileged(honoured.isOn("plugin.docker.config.allow_privileged", false));
            Stream.of("docker", "exec")
                    .flatMap(driver -> honoured.texts("plugin." + driver + ".config.allow_caps").stream())
                    .map(name -> name.toLowerCase(Locale.ROOT).replaceFirst("^cap_", ""))
                    .filter(name -> name.equals(LinuxCapabilities.ALL)
                            || (LinuxCapabilities.NAMES.contains(name) && !LinuxCapabilities.USUAL.contains(name)))
                    .forEach(group::capability);
            return group.drivers(drivers(settings, honoured, remarks))
                    .nodes()
                    .get(0)
                    .client();
        } catch (TopologyException e) {
            remarks.refuse(FolderMessages.Obstacle.CLIENT, user.origin() + ": " + e.getMessage());
            return ClientSettings.DEFAULT;
        }
    }

    private static Driver[] drivers(AgentSettings settings, AgentSettings honoured, FolderMessages remarks) {
        List<String> allowed = listed(settings, "allowlist", "whitelist");
        List<String> denied = listed(settings, "denylist", "blacklist");
        Driver[] drivers = Stream.of(Driver.values())
                .filter(driver -> driver != Driver.RAW_EXEC || honoured.isOn("plugin.raw_exec.config.enabled", false))
                .filter(driver ->
                        (allowed.isEmpty() || allowed.contains(driver.label())) && !denied.contains(driver.label()))
                .toArray(Driver[]::new);
        if (drivers.length > 0) {
            return drivers;
        }
        remarks.assume("the driver exec on clients that allow none of Nonet's drivers");
        return new Driver[] {Driver.EXEC};
    }

    private static List<String> listed(AgentSettings settings, String... lists) {
        return Stream.of(lists)
                .flatMap(list -> settings.text("client.options.driver." + list).stream())
                .flatMap(Pattern.compile("[, ]+")::splitAsStream)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns a client's settings without those that the whole cluster has, so that the topology's keys can override them. */
    static ClientSettings without(ClientSettings client, String datacenter, Set<Driver> drivers) {
        return new ClientSettings(
                client.datacenter().filter(name -> !name.equals(datacenter)),
                client.nodeClass(),
                client.pool(),
                client.meta(),
                client.drivers().equals(drivers) ? Set.of() : client.drivers(),
                client.hostVolumes(),
                client.hostNetworks(),
                client.cpu(),
                client.memory(),
                client.privileged(),
                client.capabilities());
    }
}

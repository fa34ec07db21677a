package io.nonet.topology.internal;

import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.ConfigurationReader;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The names and addresses that belong to the cluster, although no node has them. */
final class ClusterNames {
    private ClusterNames() {}

    /** The gateway of the bridge of a client's own Docker engine. Unlike the former, it is no resolver of the user's. */
    static final String ENGINE_GATEWAY = "172.31.255.1";

    /**
     * Returns Consul's DNS domains, including those that the user's files set. No name in them is asked for outside, where it could lead to
     * the real cluster.
     */
    static List<String> domains(Topology topology) {
        Stream<AgentSetting> ofProfiles = AgentProfiles.of(topology).stream()
                .flatMap(like -> like.profiles().stream())
                .flatMap(profile -> profile.files().stream())
                .flatMap(file -> file.settings().stream());
        Stream<AgentSetting> ofFiles = topology.configuration().stream()
                .flatMap(file -> ConfigurationReader.read(file.name(), file.text()).stream());
        Stream<String> own = Stream.concat(ofProfiles, ofFiles)
                .filter(setting ->
                        setting.key().matches("(alt_)?domain") && setting.text().matches("\\w[\\w.-]*"))
                .map(setting -> setting.text().toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""));
        return Stream.concat(Stream.of("consul"), own).distinct().toList();
    }
}

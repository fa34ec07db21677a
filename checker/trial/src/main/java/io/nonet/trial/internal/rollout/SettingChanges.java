package io.nonet.trial.internal.rollout;

import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.AgentProfiles.Profile;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSetting.Form;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import io.nonet.topology.settings.internal.MissingValue;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Row;
import io.nonet.topology.settings.internal.SettingTable.Treatment;
import io.nonet.topology.settings.internal.SettingWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the settings in which an agent's next configuration differs from its current one, and tells for each whether a test cluster
 * can apply it.
 */
record SettingChanges(Topology from, Topology to, Predicate<AgentSetting> isKept, VerbatimAgents written) {
    List<AgentDifference> between(Profile today, Profile next) {

        Map<String, AgentSetting> old = stated(from, today);
        Map<String, AgentSetting> wanted = stated(to, next);
        Map<String, AgentSetting> all = new LinkedHashMap<>(old);
        all.putAll(wanted);
        List<AgentDifference> found = new ArrayList<>();
        Optional<VerbatimAgent> own = Optional.of(today)
                .filter(any -> written.areUsers(today.agent()))
                .map(kind -> written.of(kind, true));
        Predicate<AgentSetting> stays = setting -> own.isEmpty() && isKept.test(setting);
        all.forEach((key, setting) -> {
            if (old.containsKey(key)
                    && wanted.containsKey(key)
                    && old.get(key).values().equals(setting.values())) {
                return;
            }
            Optional<AgentDifference> ofSite = own.flatMap(agent ->
                    SiteChange.of(agent, Optional.ofNullable(old.get(key)), Optional.ofNullable(wanted.get(key))));
            if (ofSite.isPresent()) {
                found.add(ofSite.get());
                return;
            }
            Optional<Row> row = SettingTable.find(today.agent(), setting);
            Optional<String> before =
                    Optional.ofNullable(old.get(key)).filter(stays.negate()).flatMap(one -> onNode(from, today, one));
            Optional<String> after =
                    Optional.ofNullable(wanted.get(key)).filter(stays.negate()).flatMap(one -> onNode(to, next, one));
            boolean isRehearsed =
                    row.isPresent() && !before.equals(after) && (after.isPresent() || !wanted.containsKey(key));
            String name = MissingValue.shown(
                    row.filter(one -> one.treatment() == Treatment.REPLACED && !setting.isWithin("client.host_network"))
                            .map(one -> one.nameOf(setting))
                            .orElse(key));
            String how = !isRehearsed
                    ? ""
                    : after.map(value ->
                                    before.map(was -> " from " + was + " to ").orElse(" = ") + value)
                            .orElse(" is removed");
            found.add(new AgentDifference(
                    today.agent(),
                    key,
                    after.orElse(""),
                    MessageText.printable(name + how + " (" + setting.place() + ")"),
                    isRehearsed));
        });
        List<AgentSetting> wasOpen = open(from, today);
        List<AgentSetting> isOpen = open(to, next);
        Stream.concat(
                        isOpen.stream().filter(one -> !has(wasOpen, one)),
                        wasOpen.stream().filter(one -> !has(isOpen, one)))
                .filter(one -> found.stream().noneMatch(known -> known.key().equals(one.key())))
                .forEachOrdered(one -> found.add(new AgentDifference(
                        today.agent(),
                        one.key(),
                        "",
                        MessageText.printable(
                                MissingValue.shown(one.key()) + " (" + one.file() + "), which a template leaves open"),
                        false)));
        return found;
    }

    /** The settings that lack a value, and so get their default. */
    private static List<AgentSetting> open(Topology topology, Profile profile) {
        return AgentProfiles.of(topology).orElseThrow().texts(profile).stream()
                .flatMap(text -> ConfigurationReader.read(text.file(), text.text()).stream()
                        .filter(setting -> setting.form() != Form.BLOCK)
                        .filter(setting -> MissingValue.isIn(setting.text())
                                || !text.line(setting.line()).conditions().isEmpty()))
                .filter(setting -> SettingTable.find(profile.agent(), setting)
                        .filter(row -> row.treatment() != Treatment.REPLACED)
                        .isPresent())
                .toList();
    }

    private static boolean has(List<AgentSetting> settings, AgentSetting wanted) {
        return settings.stream()
                .anyMatch(one -> one.key().equals(wanted.key()) && one.values().equals(wanted.values()));
    }

    /** The settings that count, by their keys. */
    private static Map<String, AgentSetting> stated(Topology topology, Profile profile) {
        Map<String, AgentSetting> byKey = new LinkedHashMap<>();
        AgentSettings.innermost(AgentProfiles.of(topology).orElseThrow().stated(profile)).stream()
                .filter(setting -> setting.form() != Form.BLOCK
                        || SettingTable.find(profile.agent(), setting)
                                .filter(Row::isBlock)
                                .isPresent())
                .forEach(setting -> byKey.merge(
                        setting.key(),
                        setting,
                        (earlier, later) -> mayRepeat(profile.agent(), later)
                                ? later.with(
                                        Form.LIST,
                                        Stream.concat(earlier.values().stream(), later.values().stream())
                                                .toList())
                                : later));
        return byKey;
    }

    /** Whether each of several blocks has this key, as with Consul's services. */
    private static boolean mayRepeat(Agent agent, AgentSetting setting) {
        return SettingTable.find(agent, setting)
                .map(row -> row.treatment() == Treatment.REPLACED
                        && !row.isExactly(setting)
                        && !row.detail().matches("addresses|certificates|tokens|joining"))
                .orElse(true);
    }

    /** What a node has of a setting; empty if it is replaced, unknown, or makes another cluster. */
    private static Optional<String> onNode(Topology topology, Profile profile, AgentSetting setting) {
        NodeSpec node = profile.nodes().get(0);
        boolean isClient = profile.agent() == Agent.NOMAD && node.is(Role.NOMAD_CLIENT);
        if (isClient && setting.isWithin("client.meta")) {
            return Optional.ofNullable(node.client().meta().get(setting.path().getLast()))
                    .map(value -> '"' + value + '"');
        }
        if (isClient && setting.key().matches("client\\.host_volume\\.[^.]+\\.path")) {
            return Optional.of("a folder");
        }
        Optional<Row> row = SettingTable.find(profile.agent(), setting)
                .filter(one -> one.versions().contains(topology.versions().of(profile.agent())));
        if (row.filter(one -> one.treatment() == Treatment.DERIVED).isPresent()) {
            return Optional.of(ConfigurationWriter.value(setting))
                    .filter(any -> isClient && row.get().detail().matches("groups|drivers|datacenter"));
        }
        if (row.filter(one -> one.treatment() == Treatment.HONOURED).isEmpty() || SettingWords.isTooQuiet(setting)) {
            return Optional.empty();
        }
        // Only metadata and labels are masked.
        return Optional.of(
                setting.key().matches("(node_meta|ui\\.label)\\..*")
                        ? AgentProfiles.of(topology)
                                .orElseThrow()
                                .settings(profile.agent(), node)
                                .last(setting.key())
                                .map(ConfigurationWriter::value)
                                .orElse("")
                        : ConfigurationWriter.value(setting));
    }
}

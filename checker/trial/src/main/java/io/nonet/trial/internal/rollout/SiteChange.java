package io.nonet.trial.internal.rollout;

import io.nonet.support.internal.MessageText;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import java.util.List;
import java.util.Optional;

/** Describes a change of a setting that is specific to the user's site, such as a path, an address or a token, without printing its value. */
final class SiteChange {
    private SiteChange() {}

    /**
     * Empty if the agent does not get the change. That is so for another certificate or host, since Nonet has only its own.
     *
     * @param before empty if the setting is added
     * @param after empty if it is removed
     */
    static Optional<AgentDifference> of(
            VerbatimAgent agent, Optional<AgentSetting> before, Optional<AgentSetting> after) {
        AgentSetting setting = after.or(() -> before).orElseThrow();
        String key = setting.key();
        boolean isInBoth = before.isPresent() && after.isPresent();
        boolean isMade = key.matches(VerbatimAgent.JOIN + "|" + VerbatimAgent.ADDRESS)
                ? (isInBoth ? hosts(before.get()).equals(hosts(after.get())) : agent.follows(key))
                        && (agent.follows(key) || key.matches(VerbatimAgent.JOIN))
                : agent.follows(key)
                        && !(isInBoth
                                && key.matches(VerbatimAgent.CERTIFICATE + "|.*(management|master).*|acl_datacenter"));
        if (!isMade) {
            return Optional.empty();
        }
        boolean isShown = VerbatimAgent.keepsItsValue(key);
        String value =
                after.filter(any -> isShown).map(ConfigurationWriter::value).orElse("");
        String how;
        if (after.isEmpty()) {
            how = " is removed";
        } else if (isShown) {
            how = before.map(was -> " from " + ConfigurationWriter.value(was) + " to ")
                            .orElse(" = ")
                    + value;
        } else {
            how = isInBoth ? " has another value" : " is added";
        }
        return Optional.of(new AgentDifference(
                agent.agent(), key, value, MessageText.printable(key + how + " (" + setting.place() + ")"), true));
    }

    private static List<String> hosts(AgentSetting addresses) {
        return addresses.values().stream()
                .map(address ->
                        address.replaceAll("^https?://|(?<!:):\\d{1,5}/?$", "").replace("localhost", "127.0.0.1"))
                .toList();
    }
}

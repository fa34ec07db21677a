package io.nonet.topology.settings.internal;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The settings of one agent, in the order in which it reads them. For a key that they lack, the vendor's default holds. */
public record AgentSettings(List<AgentSetting> all) {
    public AgentSettings {
        all = List.copyOf(all);
    }

    /** Returns the settings of a file without the blocks that contain keys. */
    public static List<AgentSetting> innermost(List<AgentSetting> file) {
        return IntStream.range(0, file.size())
                .filter(i -> file.get(i).form() != AgentSetting.Form.BLOCK
                        || i + 1 == file.size()
                        || !file.get(i + 1).isWithin(file.get(i).key()))
                .mapToObj(file::get)
                .toList();
    }

    public Optional<AgentSetting> last(String key) {
        return values().filter(setting -> setting.key().equalsIgnoreCase(key)).reduce((earlier, later) -> later);
    }

    /** All but the blocks. */
    public Stream<AgentSetting> values() {
        return all.stream().filter(setting -> setting.form() != AgentSetting.Form.BLOCK);
    }

    /** Whether one of these keys or blocks is there. */
    public boolean has(String... keys) {
        return all.stream().anyMatch(setting -> Stream.of(keys).anyMatch(setting::isWithin));
    }

    /** The value of a key such as {@code server.heartbeat_grace}. */
    public Optional<String> text(String key) {
        return last(key).map(AgentSetting::text);
    }

    public List<String> texts(String key) {
        return last(key).map(AgentSetting::values).orElse(List.of());
    }

    /** Unlike {@link #texts}, it tells an empty list from none. */
    public Optional<List<String>> list(String key) {
        return last(key).map(AgentSetting::values);
    }

    /** A file in HCL with the settings of one block, and over them those of a text. */
    public String blockWith(String block, String hcl) {
        return ConfigurationWriter.write(Stream.concat(
                        all.stream().filter(setting -> setting.isWithin(block)),
                        ConfigurationReader.read("", hcl).stream())
                .toList());
    }

    public boolean isOn(String key, boolean byDefault) {
        return last(key).map(AgentSetting::isOn).orElse(byDefault);
    }

    /** Empty unless it is a whole number above 0. */
    public Optional<Integer> positive(String key) {
        return text(key).filter(text -> text.matches("[1-9]\\d{0,8}")).map(Integer::valueOf);
    }
}

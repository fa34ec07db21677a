package io.nonet.cli.internal.selftest;

import io.nonet.client.ApiException;
import io.nonet.client.nomad.NomadClient;
import io.nonet.topology.versions.internal.JobSetting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Has Nomad parse a job with each block and attribute of {@link JobSetting}, except those of Connect. */
final class JobSettingsCheck {
    /** The block that each other one stands in. */
    private static final Map<String, String> PARENTS = parents(Map.of(
            "job", "group periodic multiregion",
            "multiregion", "region",
            "group", "task network service restart volume",
            "network", "port",
            "service", "check",
            "task", "artifact consul identity logs resources template vault volume_mount",
            "resources", "numa",
            "template", "change_script"));

    private static final Set<String> LABELLED =
            Set.of("job", "group", "task", "region", "port", "volume", "action", "secret");

    private JobSettingsCheck() {}

    private static Map<String, String> parents(Map<String, String> children) {
        Map<String, String> parents = new HashMap<>();
        children.forEach(
                (parent, names) -> Stream.of(names.split(" ", -1)).forEach(child -> parents.put(child, parent)));
        return parents;
    }

    static String run(NomadClient nomad, String version) {
        List<JobSetting> tried = JobSetting.ALL.stream()
                .filter(setting ->
                        setting.kind() == JobSetting.Kind.BLOCK || setting.kind() == JobSetting.Kind.ATTRIBUTE)
                .filter(setting -> !setting.source().endsWith("consul.go")
                        || setting.name().startsWith("consul."))
                .toList();
        List<String> differences = tried.stream()
                .filter(setting -> knows(nomad, setting) != setting.versions().contains(version))
                .map(setting -> (setting.versions().contains(version) ? "does not know " : "knows ") + setting.name()
                        + " (" + setting.versions().text() + ")")
                .toList();
        if (!differences.isEmpty()) {
            throw new Checks.Ended(
                    Result.Status.DIFFERS,
                    "Unlike in Nonet's table, Nomad " + version + " " + String.join(", ", differences) + ".");
        }
        return "of " + tried.size() + " blocks and attributes, Nomad knows those that the table says";
    }

    private static boolean knows(NomadClient nomad, JobSetting setting) {
        String[] names = setting.name().split("\\.", -1);
        String hcl = setting.kind() == JobSetting.Kind.BLOCK ? block(names[1], "") : names[1] + " = null";
        for (String outer = names[0]; outer != null; outer = PARENTS.get(outer)) {
            hcl = block(outer, hcl);
        }
        try {
            nomad.jobs().parse(hcl, false);
            return true;
        } catch (ApiException e) {
            // It may also refuse the value, or an empty block.
            return !e.body().contains("not expected here");
        }
    }

    private static String block(String name, String body) {
        return name + (LABELLED.contains(name) ? " \"x\"" : "") + " {\n" + body + "\n}";
    }
}

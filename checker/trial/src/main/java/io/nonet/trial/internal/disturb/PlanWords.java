package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.JobPlan;
import io.nonet.support.internal.MessageText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes Nomad's plan for a new version of a job in a sentence for the result. */
final class PlanWords {
    private static final int MOST_CHANGES = 8;

    private PlanWords() {}

    /** Returns a text such as {@code The new version changes config.image of task web. In group web, Nomad's plan replaces 3 instances.} */
    static String of(List<String> changes, JobPlan plan) {
        String more = changes.size() > MOST_CHANGES ? " and " + (changes.size() - MOST_CHANGES) + " more" : "";
        Map<String, JobPlan.GroupUpdates> groups = plan.annotations() == null
                ? Map.of()
                : new TreeMap<>(plan.annotations().groups());
        return changes.stream()
                        .limit(MOST_CHANGES)
                        .collect(Collectors.joining(", ", "The new version changes ", more + "."))
                + groups.entrySet().stream()
                        .map(group ->
                                " In group " + group.getKey() + ", Nomad's plan " + actions(group.getValue()) + ".")
                        .collect(Collectors.joining());
    }

    /** A plan has only the first step of a rollout. It lists the instances of later steps as ignored. */
    private static String actions(JobPlan.GroupUpdates updates) {
        boolean replaces = updates.destructiveUpdate() + updates.canary() > 0;
        List<String> actions = new ArrayList<>();
        if (updates.canary() > 0) {
            actions.add("starts " + (updates.canary() == 1 ? "a canary" : updates.canary() + " canaries"));
        }
        if (replaces) {
            actions.add("replaces " + instances(updates.destructiveUpdate() + updates.ignore()));
        }
        if (updates.inPlaceUpdate() > 0) {
            actions.add("updates " + instances(updates.inPlaceUpdate()) + " in place");
        }
        if (updates.place() > 0) {
            actions.add("adds " + instances(updates.place()));
        }
        if (updates.stop() > 0) {
            actions.add("stops " + instances(updates.stop()));
        }
        return actions.isEmpty() ? "changes nothing" : String.join(", and ", actions);
    }

    private static String instances(long number) {
        return MessageText.count(number, "instance");
    }
}

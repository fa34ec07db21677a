package io.nonet.cli;

import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes {@code docs/generated/findings.md} from the table of findings. */
final class FindingsPage {
    private static final String INTRODUCTION = """
            # Findings, and what to do about them

            <!-- GeneratedPagesTest generates this page from FindingType. Change that table, not this file. -->

            A finding is one thing that `nonet try` saw. Each has an id, which `--json` prints. [The keys of `nonet.yaml`](generated/keys.md#an-accepted-finding) list those that you can accept.

            | kind | what it means for the result |
            |---|---|
            | [failure](#failures) | The job has not survived, so the exit code is 1. |
            | [cause](#causes) | It explains a failure of the same disturbance. Start with it, if there is one. |
            | [gap](#gaps) | The verdict's words would cover something that was not shown. A gap allows no pass, so the exit code is 2. |
            | [premise](#premises) | The job file needs something, and the cluster has provided it. It allows a pass. |
            | [scope](#scope) | It tells what ran, and what was seen meanwhile. It allows a pass. Some of it is only on the page and in `--verbose`. |

            The JSON of a trial gives the last three the kind `note`.

            Where Nonet knows the lines to change, the result has them. [`--fix`](try.md#let-nonet-fix-the-job-file) tries those lines for you.

            If you can live with a failure or a gap, or will fix it later, [accept it](ci.md#accept-a-finding) in `nonet.yaml` and give the reason. Nonet still
            shows it, but it no longer fails the run. The other kinds need no such entry.
            """;

    private FindingsPage() {}

    static String text() {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        Map<String, List<FindingType>> sections = Stream.of(FindingType.values())
                .collect(Collectors.groupingBy(
                        type -> heading(type.gravity()), LinkedHashMap::new, Collectors.toList()));
        sections.forEach((heading, types) -> {
            page.append("\n## " + heading + "\n");
            types.forEach(type -> page.append(
                    "\n### `%s`\n%s\n\n%s%s\n".formatted(type.id(), type.meaning(), type.remedy(), acceptance(type))));
        });
        return page.toString();
    }

    private static String heading(Gravity gravity) {
        return switch (gravity) {
            case LOSS, LASTING, TEMPORARY -> "Failures";
            case DOUBT, GAP -> "Gaps";
            case CAUSE -> "Causes";
            case PREMISE -> "Premises";
            case SCOPE, CONTEXT, DETAIL -> "Scope";
            case WARNING -> "Warnings";
        };
    }

    private static String acceptance(FindingType type) {
        FindingType counted = type.question().orElse(type);
        if (counted != type) {
            return " In a repository's result it counts as [`%1$s`](#%1$s).".formatted(counted.id());
        }
        boolean keepsFromPassing = type.gravity().isFailure() || type.gravity().isGap();
        return keepsFromPassing && !type.canBeAccepted() ? " You cannot accept it." : "";
    }
}

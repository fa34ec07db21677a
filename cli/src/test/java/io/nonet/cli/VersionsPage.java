package io.nonet.cli;

import io.nonet.jobs.internal.edit.NewerSetting;
import io.nonet.topology.Agent;
import io.nonet.topology.names.internal.VersionNumber;
import io.nonet.topology.versions.internal.JobSetting;
import io.nonet.topology.versions.internal.VersionFact;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes {@code docs/generated/version-differences.md} from the tables of facts and of settings in job files. */
final class VersionsPage {
    private static final String PAGE = """
            # What differs between versions

            <!-- GeneratedPagesTest generates this page from VersionFacts, JobSetting and VersionsPage. Change those, not this file. -->

            Look up which versions of Consul and Nomad are tested, what a version does differently, and which version a setting in a job file needs.
            [Choose a version](clusters.md#versions) with `--consul` and `--nomad`. To compare these tables with a real cluster, run:

            ```sh
            ./nonet selftest --consul 1.22.7 --nomad 2.0.4
            ```

            ## What was tested
            Nonet is [not tested](not-tested.md) with Nomad from 1.7 on or Consul from 1.17 on, because these are under the Business Source License.

            | versions | status | details |
            |---|---|---|
            | Nomad 1.6.3 with Consul 1.14.3 | tested | all scenarios, by `./mvnw verify -Pall` |
            | Nomad 1.6.1 with Consul 1.14.3 | tested | the scenarios, though no tier of tests repeats them on this version |
            | Nomad 1.5.6 with Consul 1.14.3; Nomad 1.4.3 with Consul 1.13.9 | tested | the scenarios that run on any version, by `scenarios/matrix`, except `client-restart` |
            | upgrades between these | tested | `rolling-upgrade`, `half-upgraded` |
            | Nomad 1.4.9, 1.5.6 and 1.6.3 as conda-forge builds them | tested in part | `nonet selftest`, and for 1.6.3 the tests of `./mvnw verify` |
            | other releases of Nomad 1.4 to 1.6 | not tested | Nonet follows their changelog and job format |
            | Nomad 1.7.0 to %s; other releases of Consul 1.12.0 to %s | not tested | Nonet also follows their API, and the source of each [known difference](#behaviour) |
            | Consul 2.0 and 2.1 | not tested | Nonet follows only their release notes, and a few files of the web UI |
            | anything newer | unknown | Nonet treats it like the newest version that it knows |
            | Enterprise (`+ent`) | refused | it needs a licence |

            ## Behaviour
            Nonet's scenarios, advice, warnings and refusals follow this table. Each source is a tag or commit of the vendor's repository, and a file in it.

            | versions | behaviour | what Nonet does | source |
            |---|---|---|---|
            %s
            ## Job files
            On the default version, Nonet [leaves newer settings out](clusters.md#job-files-for-a-newer-nomad), unless the table says otherwise.
            If a job file needs another Nomad, Nonet names the setting, the version that it needs, and what to give to `--nomad`. A job in JSON gets a
            warning instead, because Nomad silently drops its unknown fields.

            | Nomad | settings |
            |---|---|
            %s""";

    private VersionsPage() {}

    static String text() {
        return PAGE.formatted(
                VersionFacts.newestRead(Agent.NOMAD),
                VersionFacts.newestRead(Agent.CONSUL),
                VersionFacts.ALL.stream().map(VersionsPage::row).collect(Collectors.joining()),
                settings());
    }

    private static String settings() {
        Map<String, String> byVersions = JobSetting.ALL.stream()
                .sorted(Comparator.comparing(
                        setting -> VersionNumber.of(setting.versions().text().replaceAll("[<>= ]", ""))))
                .collect(Collectors.groupingBy(
                        setting -> setting.versions().text(),
                        LinkedHashMap::new,
                        Collectors.mapping(VersionsPage::cell, Collectors.joining(", "))));
        return byVersions.entrySet().stream()
                .map(row -> "| %s | %s |\n".formatted(row.getKey(), row.getValue()))
                .collect(Collectors.joining());
    }

    private static String row(VersionFact fact) {
        String byStanding = switch (fact.standing()) {
            case REFUSED -> "refuses it";
            case DOUBTFUL -> "warns";
            case TESTED, UNTESTED -> "";
        };
        String response = Stream.of(byStanding, fact.response())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
        return "| %s %s | %s | %s | `%s` |\n"
                .formatted(fact.agent().title(), fact.versions(), fact.behaviour(), response, fact.source());
    }

    private static String cell(JobSetting setting) {
        String treatment = NewerSetting.ALL.stream()
                .filter(row -> row.name().equals(setting.name()))
                .findFirst()
                .map(row -> switch (row.treatment()) {
                    case OMIT, CAVEAT -> "";
                    case TRANSLATE -> " (translated)";
                    case NEED -> " (needs it)";
                })
                .orElse("");
        return (setting.kind() == JobSetting.Kind.VALUE ? setting.name() : "`" + setting.name() + "`") + treatment;
    }
}

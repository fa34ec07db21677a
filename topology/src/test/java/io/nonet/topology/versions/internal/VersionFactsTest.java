package io.nonet.topology.versions.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.VersionFact.Standing;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionFactsTest {
    /** A release, or for what no release that was read has, a commit; and a path. */
    private static final String SOURCE = "(v\\d+\\.\\d+\\.\\d+|\\p{XDigit}{12}):[\\w/.-]+";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GRPC_TLS_PORT             | 1.14.0 2.0.0        | 1.13.9
            NEEDS_HOME                | 1.18.0 1.18.1       | 1.17.3 1.18.2
            SERVERS_FILTER_HEALTH     | 1.19.0              | 1.18.2
            CONSUL_PRE_VOTE           | 1.20.2 2.0.0        | 1.20.1
            LOSES_DEVICES             | 1.4.10 1.5.0 1.5.6  | 1.4.11 1.5.7 1.6.0
            RESTARTED_CLIENT_INITIALIZES | 1.4.3 1.4.4      | 1.4.5 1.5.0
            DATACENTER_WILDCARDS      | 1.5.0               | 1.4.14
            IGNORES_LOGS_ENABLED      | 1.5.5               | 1.5.4
            NODE_POOLS                | 1.6.0               | 1.5.17
            RAW_EXEC_LIMITS_MEMORY    | 1.7.0               | 1.6.10
            LOGS_IN_TO_CONSUL         | 1.7.0               | 1.6.10
            DISCONNECT_BLOCK          | 1.8.0 1.10.0        | 1.7.7
            NEEDS_CNI_VERSIONS        | 1.8.0               | 1.7.7
            SKIPS_SYSBATCH_EVALUATION | 1.8.4               | 1.8.3
            NOMAD_PRE_VOTE            | 1.9.0-rc.1 1.10.0   | 1.8.4
            REFUSES_OLD_CLIENTS       | 1.9.0               | 1.8.4
            IGNORES_OLD_DISCONNECT    | 1.10.0 2.0.5        | 1.9.7
            DYNAMIC_HOST_VOLUMES      | 1.10.0              | 1.9.7
            DROPS_DRAINED_BATCH_WORK  | 1.11.0 2.0.5        | 1.10.5
            SYSTEM_DEPLOYMENTS        | 1.11.0 2.0.5        | 1.10.5
            STOPS_ONE_GROUP           | 1.11.0 1.11.0-own.1 | 1.10.5 1.11.1
            SYSTEM_DEPLOYMENTS_HANG   | 1.11.0 1.11.2       | 1.10.5 1.11.3
            SKIPS_EVALUATIONS         | 1.11.2              | 1.11.1 1.11.3 1.11.20
            HOST_NETWORK_HIDES_DEFAULT | 1.4.3 1.5.6 1.6.1  | 1.4.13 1.5.9 1.6.2
            TEMPLATES_SEND_NO_TOKEN   | 1.10.0 2.0.3        | 1.9.7 2.0.4
            SIDECARS_GET_NO_TOKEN     | 1.10.0 2.0.3        | 1.9.7 2.0.4
            FAILED_LOGIN_KILLS        | 1.10.0 2.0.5        | 1.9.7
            CLIENTS_HAVE_IDENTITIES   | 1.11.0 2.0.5        | 1.10.5
            WATCHES_NOOP_TEMPLATES    | 2.0.3               | 2.0.2
            TEMPLATES_MAY_USE_TOKEN   | 2.0.4               | 2.0.3
            GUARDS_HOST_NAMESPACES    | 2.0.4               | 2.0.3
            POSTSTOP_GETS_NO_TOKEN    | 1.6.3               | 1.6.4 1.7.0
            ENVOY_FAILS_AFTER_REBOOT  | 1.6.3 1.7.4         | 1.6.8 1.7.5
            SCRIPT_FAILS_AFTER_RESTART | 1.8.2               | 1.8.3
            KEEPS_STALE_LEASES        | 1.9.1               | 1.9.4
            DISCONNECTED_STOP_HANGS   | 1.10.1              | 1.10.2
            SERVICES_STAY_DELETED     | 1.10.3              | 1.10.4
            EARLY_SIGNAL_FAILS        | 2.0.2               | 2.0.3
            TEMPLATES_RETRY_FOR_EVER  | 1.7.7 1.9.6         | 1.6.3 1.9.7
            DENIES_EXECUTE_TEMPLATE   | 1.9.4               | 1.9.1
            LACKS_IMPURE_SPRIG        | 1.10.2              | 1.10.1
            REFUSES_SYSBATCH_RESCHEDULE | 1.11.0              | 1.10.5
            REFUSES_TASK_NAMED_ALLOC  | 1.11.0              | 1.10.5
            READ_ONLY_LOGS            | 2.0.1               | 2.0.0
            RENEWAL_RESTARTS          | 2.0.5               | 2.0.4 2.0.6
            NEEDS_MAIN_TASK           | 2.0.6 2.1.1         | 2.0.5
            """)
    void holdsOnOneSideOfItsBoundary(String name, String with, String without) throws ReflectiveOperationException {
        VersionFact fact = (VersionFact) VersionFacts.class.getField(name).get(null);

        assertThat(with.split(" ", -1)).allMatch(fact::holdsFor);
        assertThat(without.split(" ", -1)).noneMatch(fact::holdsFor);
    }

    @Test
    void theTableHasEachNamedRow() throws IllegalAccessException {
        List<VersionFact> named = new ArrayList<>();
        for (Field field : VersionFacts.class.getFields()) {
            if (field.get(null) instanceof VersionFact fact) {
                named.add(fact);
            }
        }

        assertThat(VersionFacts.ALL).containsAll(named).doesNotHaveDuplicates();
    }

    @Test
    void eachRowNamesTheVendorsFile() {
        assertThat(VersionFacts.ALL).allMatch(fact -> fact.source().matches(SOURCE));
        assertThat(JobSetting.ALL).allMatch(setting -> setting.source().matches(SOURCE));
    }

    @Test
    void aFactHoldsInAClusterIfItDoesOnOneNode() {
        Topology nine = Topology.nineNodes();

        assertThat(VersionFacts.NOMAD_PRE_VOTE.holdsIn(nine)).isFalse();
        assertThat(VersionFacts.NOMAD_PRE_VOTE.holdsIn(nine.withVersion(Agent.NOMAD, "nomad-server-1=1.9.7")))
                .isTrue();
    }

    @Test
    void suggestsNoReleaseWithAKnownProblem() {
        assertThat(VersionFacts.suggestedNomad())
                .extracting(version -> Release.of(Agent.NOMAD, version).standing())
                .isSubsetOf(Standing.TESTED, Standing.UNTESTED);
    }

    @Test
    void aSettingExistsOnlyFromItsVersionOn() {
        assertThat(VersionFacts.GRPC_TLS_PORT.holdsFor("1.13.9")).isFalse();
        assertThat(VersionFacts.DISCONNECT_BLOCK.holdsFor("1.14.0")).isTrue();
        assertThat(VersionFacts.DISCONNECT_BLOCK.holdsFor(Versions.DEFAULT.nomad()))
                .isFalse();
    }
}

package io.nonet.trial.internal.round;

import static io.nonet.trial.internal.round.TestingGroups.group;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a group does when its client is out of reach, on each side of Nomad's changes. */
class DisconnectTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'Count':1                                           | 1.7.7  | 0 | false | set stop_after_client_disconnect =
            'Count':1                                           | 1.8.0  | 0 | false | set disconnect { stop_on_client_after =
            'StopAfterClientDisconnect':7                       | 1.9.7  | 7 | false | did not stop
            'StopAfterClientDisconnect':7                       | 1.10.0 | 0 | false | set disconnect { stop_on_client_after =
            'Disconnect':{'StopOnClientAfter':9,'Replace':null} | 1.8.0  | 9 | false | did not stop
            'Disconnect':{'StopOnClientAfter':9}                | 1.7.7  | 0 | false | set stop_after_client_disconnect =
            'Disconnect':{'LostAfter':9,'Replace':false}        | 1.8.0  | 0 | true  | keep the old one
            'Disconnect':{'Replace':false}                      | 1.7.7  | 0 | false | set
            'PreventRescheduleOnLost':true                      | 1.9.7  | 0 | true  | set
            'PreventRescheduleOnLost':true                      | 1.10.0 | 0 | false | set
            """)
    void goesByTheSettingsThatItsVersionReads(
            String fields, String nomad, long stopsAfter, boolean waits, String advice) {
        Group group = group(fields, nomad);

        assertThat(group.stopsAfterDisconnect()).hasNanos(stopsAfter);
        assertThat(group.waitsForItsClient()).isEqualTo(waits);
        assertThat(group.howToStopAfterDisconnect()).contains(advice);
    }
}

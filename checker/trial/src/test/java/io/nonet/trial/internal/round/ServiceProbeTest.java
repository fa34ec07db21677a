package io.nonet.trial.internal.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.JobFileException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceProbeTest {
    private static final List<Group> GROUPS = List.of(TestingGroups.group("""
            'Services':[{'Name':'db','PortLabel':'db'},{'Name':'no-port'},
            {'Name':'web','PortLabel':'http','Provider':'nomad',
             'Checks':[{'Type':'http','Protocol':'https','Path':'/up','Header':{'Host':['shop']}}]}]"""));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'Type':'http','Path':'/up'}                                 | GET /up of service web
            {'Type':'http','Path':'up','Method':'post'}                  | POST /up of service web
            {'Type':'http','Path':'/','Protocol':'https'}                | GET / over TLS of service web
            {'Type':'http','Path':'/','PortLabel':'admin'}               | GET / at port admin of service web
            {'Type':'tcp'},{'Type':'http','Path':'/','PortLabel':'http'} | GET / of service web
            {'Type':'tcp'},{'Type':'grpc'}                               | the gRPC health check of service web
            {'Type':'tcp'}                                               | only TCP connections to service web
            {'Type':'script'}                                            | only TCP connections to service web
            {'Type':'http','Path':'/${NOMAD_ALLOC_ID}'}                  | only TCP connections to service web
            """)
    void repeatsTheCheckThatSaysMost(String checks, String probe) {
        assertThat(TestingGroups.probe(checks)).hasToString(probe);
    }

    @Test
    void aRequestReplacesOnlyTheCheckOfItsServiceAndKeepsItsHeaders() {
        List<ServiceProbe> probes = choose(Optional.empty(), "POST /a x", "GET /b");

        assertThat(probes)
                .map(ServiceProbe::toString)
                .containsExactly(
                        "POST /a over TLS of service web",
                        "GET /b over TLS of service web",
                        "only TCP connections to service db");
        assertThat(probes.get(0).call().headers().get()).containsEntry("Host", List.of("shop"));
    }

    @Test
    void aChosenServiceIsTheOnlyOneBesidesThoseOfRequests() {
        assertThat(choose(Optional.of("db"))).map(ServiceProbe::service).containsExactly("db");
        assertThat(choose(Optional.of("db"), "GET /", "web GET /"))
                .map(ServiceProbe::service)
                .containsExactly("db", "web");
    }

    @Test
    void anUnknownServiceIsAnsweredWithTheKnownOnes() {
        assertThatThrownBy(() -> choose(Optional.empty(), "no-port GET /"))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll("--request", "db, web", "found no-port");
    }

    private static List<ServiceProbe> choose(Optional<String> service, String... requests) {
        return ServiceProbe.choose(
                GROUPS, service, Stream.of(requests).map(ServiceRequest::parse).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'Type':'http','Path':'/a'},{'Type':'tcp'}|true",
                "{'Type':'http','Path':'/a'},{'Type':'http','Path':'/b'}|false",
                "{'Type':'http','Path':'/${NOMAD_ALLOC_ID}'}|false",
                "{'Type':'http'},{'Type':'tcp','PortLabel':'admin'}|false",
                "{'Type':'script'}|false"
            })
    void coversOnlyTheChecksThatItRepeats(String checks, boolean expected) {
        ServiceProbe probe = TestingGroups.probe(checks);

        assertThat(probe.coversChecksOf(probe.registrations().get(0))).isEqualTo(expected);
    }
}

package io.nonet.trial.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaggedRequestTest {
    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = ';', textBlock = """
        traefik.enable=true                                                     # http://web/
        traefik.http.routers.a.rule=Host(`a.org`) && PathPrefix(`/api`)         # http://a.org/api
        traefik.http.routers.a.rule=Host(`a.org`);traefik.http.routers.a.tls    # http://a.org/
        traefik.http.routers.a.rule=Host(`${meta.x}`) && Path(`/${meta.y}`)     # http:///
        traefik.http.services.a.loadbalancer.server.scheme=https                # https://web/
        urlprefix-a.org/shop strip=/shop                                        # http://a.org/
        urlprefix-a.org/shop proto=https                                        # https://a.org/shop
        global;http                                                             # http:///
        global;cache                                                            #
        traefik.enable=true;traefik.tcp.routers.a.rule=HostSNI(`*`)             #
        urlprefix-:5432 proto=tcp                                               #
        """)
    void asksAnInstanceWhatItsLoadBalancerWould(String tags, String url) {
        assertThat(TaggedRequest.of("web", List.of(tags.split(";", -1)))
                        .map(call -> (call.tls() ? "https://" : "http://")
                                + String.join("", call.headers().get().getOrDefault("Host", List.of()))
                                + call.path()))
                .isEqualTo(Optional.ofNullable(url));
    }
}

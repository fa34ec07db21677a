package io.nonet.trial.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.scenarios.trial.Balancer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EdgeRouteTest {
    /** In the tags, {@code ~} stands for the prefix of routers. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = ';', textBlock = """
        TRAEFIK # traefik.enable=true                                          # http://web/health
        TRAEFIK # ~a.rule=Host(`a.org`) || Host(`b.org`) && Path(`/b`)         # http://a.org/health
        TRAEFIK # ~a.rule=Host(`a.org`) && !PathPrefix(`/admin`)               # http://a.org/health
        TRAEFIK # ~a.rule=Host(`a.org`) && PathPrefix(`/api`)                  # http://a.org/api
        TRAEFIK # ~a.rule=Host(`a.org`);~b.rule=Host(`b.org`);~b.tls=true      # https://b.org/health
        TRAEFIK # ~a.rule=HostRegexp(`{name:[a-z]+}.a.org`)                    # http://any.a.org/health
        TRAEFIK # ~a.rule=Host(`a.org`);traefik.enable=false                   #
        TRAEFIK # traefik.tcp.routers.a.rule=HostSNI(`*`)                      #
        TRAEFIK # urlprefix-/                                                  #
        FABIO   # urlprefix-a.org/shop strip=/shop                             # http://a.org/shop/health
        FABIO   # urlprefix-:5432 proto=tcp                                    #
        """)
    void asksForWhatTheTagsRoute(Balancer balancer, String tags, String url) {
        assertThat(url(balancer, List.of(tags.split(";", -1)))).isEqualTo(Optional.ofNullable(url));
    }

    @Test
    void neitherOrderNorNamesNorOtherTagsMatter() {
        Random random = new Random(1);
        for (int run = 0; run < 500; run++) {
            String name = "N-" + Integer.toString(random.nextInt(1 << 30), 36);
            List<String> matchers =
                    new ArrayList<>(List.of("Host(`" + name + ".org`)", "PathPrefix(`/p`)", "Method(`GET`)"));
            Collections.shuffle(matchers, random);
            String noise =
                    random.ints(12, ' ', '~').mapToObj(Character::toString).collect(Collectors.joining());
            List<String> tags = new ArrayList<>(List.of(
                    "~" + name + ".rule=" + String.join(" && ", matchers),
                    "~" + name + ".middlewares=other@file, " + name,
                    "traefik.http.middlewares." + name + ".stripPrefix.prefixes=/p",
                    "traefik." + noise,
                    noise));
            Collections.shuffle(tags, random);

            assertThat(url(Balancer.TRAEFIK, tags)).as("%s", tags).contains("http://" + name + ".org/p/health");
        }
    }

    @Test
    void theUsersPathChoosesTheRouter() {
        List<String> tags = List.of(
                "traefik.http.routers.a.rule=Host(`a.org`) && PathPrefix(`/a`)",
                "traefik.http.routers.b.rule=Host(`b.org`) && PathPrefix(`/shop`)");

        assertThat(EdgeRoute.of(Balancer.TRAEFIK, "web", tags, "/shop/cart").map(EdgeRoute::host))
                .contains("b.org");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = ';', textBlock = """
        traefik.http.routers.a.rule=Host(`${attr.unique.hostname}.a.org`) # true
        traefik.http.routers.a-${node.unique.name}.rule=Host(`a.org`)     # true
        urlprefix-/a-${NOMAD_ALLOC_INDEX}                                 # true
        traefik.http.routers.a.rule=Host(`${NOMAD_JOB_NAME}.a.org`)       # false
        node=${node.unique.name}                                          # false
        """)
    void knowsRoutesThatEndWithTheirInstance(String tag, boolean differs) {
        assertThat(EdgeRoute.differsByInstance(List.of(tag))).isEqualTo(differs);
    }

    private static Optional<String> url(Balancer balancer, List<String> tags) {
        return EdgeRoute.of(
                        balancer,
                        "web",
                        tags.stream()
                                .map(tag -> tag.replace("~", "traefik.http.routers."))
                                .toList(),
                        "")
                .map(route -> (route.tls() ? "https://" : "http://") + route.host() + route.pathFor("/health"));
    }
}

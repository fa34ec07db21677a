package io.nonet.trial.internal.traffic;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.ServiceProbe.Call;
import io.nonet.trial.internal.round.ServiceProbe.Protocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The request for a service that has no HTTP check, and whose tags show that it speaks HTTP. */
final class TaggedRequest {
    private static final Pattern OF_HTTP = Pattern.compile("(?is)(proto(col)?=)?https?|caddy([.=].*)?");
    private static final Pattern OF_TLS = Pattern.compile(
            "(?is)(proto(col)?=)?https|traefik\\..*\\.server\\.scheme\\s*=\\s*https|urlprefix-.*proto=https.*");

    private TaggedRequest() {}

    /** The probe with that request. Empty unless it only opens connections, and the tags give one. */
    static Optional<ServiceProbe> inPlaceOf(ServiceProbe probe) {
        ServiceBlock service = probe.registrations().get(0);
        if (!probe.speaks(Protocol.TCP) || service.port().isEmpty()) {
            return Optional.empty();
        }
        return of(service.name(), service.tags().get())
                .map(call -> new ServiceProbe(probe.registrations(), call, false, probe.isDirect(), Optional.empty()));
    }

    /** What a load balancer would pass on when a browser opens the service's route. */
    static Optional<Call> of(String service, List<String> tags) {
        Optional<EdgeRoute> route = EdgeRoute.of(Balancer.TRAEFIK, service, tags, "")
                .or(() -> EdgeRoute.of(Balancer.FABIO, service, tags, ""));
        if (route.isEmpty() && tags.stream().noneMatch(OF_HTTP.asMatchPredicate())) {
            return Optional.empty();
        }
        // Only a client knows the value of a variable.
        String path = route.filter(found -> !found.strips())
                .map(EdgeRoute::prefix)
                .filter(prefix -> prefix.matches("/[\\w./~-]*"))
                .orElse("/");
        Map<String, List<String>> headers = route.map(EdgeRoute::host)
                .filter(host -> host.matches("[\\w.:-]+"))
                .map(host -> Map.of("Host", List.of(host)))
                .orElse(Map.of());
        boolean tls = tags.stream().anyMatch(OF_TLS.asMatchPredicate()) && !tags.contains("http");
        return Optional.of(new Call(Protocol.HTTP, tls, "GET", path, Hidden.of(""), Hidden.of(headers), "", "", true));
    }
}

package io.nonet.jobs.internal.model;

import io.nonet.client.consul.CheckStatus;
import io.nonet.jobs.internal.values.Hidden;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A check of a service.
 *
 * @param name the name in Consul; variables that only clients know are left
 * @param type {@code http}, {@code grpc}, {@code tcp} or {@code script}
 * @param port label or number; empty for its service's
 * @param isExposed whether the service's sidecar lets it through
 * @param onUpdate which results a deployment accepts: {@code require_healthy}, {@code ignore_warnings} or {@code ignore}
 * @param interval between two runs
 * @param cycle the longest time between two results: interval plus timeout
 * @param timeToCritical how long the check may pass after its task has died
 * @param restartLimit after how many failures its {@code check_restart} restarts the task; empty without one
 * @param restartGrace for how long after a start that ignores failures; empty if the file does not say
 */
public record CheckBlock(
        Origin origin,
        String name,
        String type,
        String port,
        boolean usesTls,
        boolean isExposed,
        String onUpdate,
        Duration interval,
        Duration cycle,
        Duration timeToCritical,
        Optional<Integer> restartLimit,
        Optional<Duration> restartGrace,
        Hidden<Request> request,
        boolean acceptsAnyCertificate) {
    /**
     * What it sends. A text that the file leaves out is empty.
     *
     * @param path for gRPC the service whose health is asked
     * @param serverName for TLS
     */
    public record Request(
            String method, String path, Map<String, List<String>> headers, String body, String serverName) {
        /** Whether clients complete it with values of their own. */
        public boolean hasVariable() {
            return (path + headers + body + serverName).contains("${");
        }
    }

    /** For how long it must fail until its {@code check_restart} acts; empty without one. */
    public Optional<Duration> timeToRestart() {
        return restartLimit.filter(limit -> limit > 0).map(limit -> interval.multipliedBy(limit - 1L));
    }

    /** Whether a deployment accepts this result as healthy. */
    public boolean accepts(CheckStatus status) {
        return switch (onUpdate) {
            case "ignore" -> true;
            case "ignore_warnings" -> status == CheckStatus.PASSING || status == CheckStatus.WARNING;
            default -> status == CheckStatus.PASSING;
        };
    }
}

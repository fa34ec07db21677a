package io.nonet.trial.internal.finding;

import io.nonet.observe.Advice;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** All changes that Nonet advises. Code decides by these, never by the lines of HCL. */
public enum AdviceKind {
    SECOND_INSTANCE("count"),
    SPREAD("spread"),
    CANARY_UPDATE("update"),
    SERIAL_UPDATE("update"),
    CANARY("canary"),
    CANARY_TAGS("canary_tags"),
    MAX_PARALLEL("max_parallel"),
    HEALTH_CHECK("health_check"),
    MIN_HEALTHY_TIME("min_healthy_time"),
    AUTO_REVERT("auto_revert"),
    PROGRESS_DEADLINE("progress_deadline"),
    CHECK("check"),
    CHECK_INTERVAL("interval"),
    CHECK_RESTART("check_restart"),
    SHUTDOWN_DELAY("shutdown_delay"),
    NO_SHUTDOWN_DELAY("shutdown_delay"),
    KILL_TIMEOUT("kill_timeout"),
    QUICK_RESTART("restart"),
    UNLIMITED_RESTARTS("restart"),
    QUICK_RESCHEDULE("reschedule"),
    UNLIMITED_RESCHEDULE("reschedule"),
    DISCONNECT("disconnect"),
    MAX_CLIENT_DISCONNECT("max_client_disconnect"),
    HOST_VOLUME("volume"),
    ALLOCATION_MOUNT("volumes"),
    EPHEMERAL_DISK("ephemeral_disk"),
    HOSTNAME("hostname"),
    SAVE_FIRST("args"),
    CHANGE_MODE("change_mode"),
    PORT_TO("to"),
    STATIC_PORT("static"),
    PUBLISHED_PORTS("ports"),
    SIDECAR("sidecar"),
    MEMORY("memory");

    private final String stanza;

    AdviceKind(String stanza) {
        this.stanza = stanza;
    }

    /** The setting that it changes. */
    public String stanza() {
        return stanza;
    }

    /** Returns a text such as {@code second-instance}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** False for the advice of an earlier release, which has no kind. */
    public boolean matches(Advice advice) {
        return advice.edit().filter(edit -> edit.kind().equals(id())).isPresent();
    }

    /** Empty for the advice of an earlier release. */
    public static Optional<AdviceKind> of(Advice advice) {
        return Stream.of(values()).filter(kind -> kind.matches(advice)).findFirst();
    }

    public static boolean isAny(Advice advice, Set<AdviceKind> kinds) {
        return kinds.stream().anyMatch(kind -> kind.matches(advice));
    }
}

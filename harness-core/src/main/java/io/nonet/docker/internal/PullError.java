package io.nonet.docker.internal;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Why an engine could not get an image, by its message. Docker's own image store and containerd's use different words. */
public enum PullError {
    FULL_DISK("no space left"),
    RATE_LIMIT("toomanyrequests|too many requests|rate limit|(HTTP|status|code):? 429"),
    ARCHITECTURE("no matching manifest|no match for platform|(not match|not provide) the specified platform"
            + "|cannot be used on this platform"),
    /** Engines before 23 take a layer with zstd for one that is not packed. */
    FORMAT("invalid tar header|zstd"),
    LOGIN("no basic auth credentials|unauthorized|authentication required|incorrect username"),
    /** Docker Hub and others do not tell strangers whether a repository exists. */
    NAME_OR_LOGIN("denied(?<!permission denied)|forbidden|insufficient_scope"),
    UNREACHABLE("dial tcp|no such host|time-?out|deadline exceeded|connection re(fused|set)|x509|tls:|HTTPS client|EOF"
            + "|proxyconnect|HTTP status: 5|: 50[0-4] "),
    NAME("manifest unknown|name unknown|not found|invalid reference|invalid repository|must be lowercase"),
    OTHER("");

    private final String words;

    PullError(String words) {
        this.words = words;
    }

    /** Finds the cause in a message. The name of the image says nothing, whichever words it has. */
    public static PullError of(String image, String message) {
        String repository = ImageName.parse(image).map(ImageName::repository).orElse(image);
        String rest = message.replaceAll("\"[^\"]*\"|https?://\\S+", " ")
                .replaceAll("(?<![\\w.-])" + Pattern.quote(repository) + "(:\\w[\\w.-]*)?(?![\\w.-])", " ");
        return Stream.of(values())
                .filter(kind -> Pattern.compile(kind.words, Pattern.CASE_INSENSITIVE)
                        .matcher(rest)
                        .find())
                .findFirst()
                .orElseThrow();
    }

    /** Whether another login may help. */
    public boolean mayBeLogin() {
        return this == LOGIN || this == NAME_OR_LOGIN;
    }
}

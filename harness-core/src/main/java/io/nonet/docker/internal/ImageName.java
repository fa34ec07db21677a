package io.nonet.docker.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an image, by the grammar of {@code github.com/distribution/reference}.
 *
 * @param repository as it was written, with its registry if that was
 */
public record ImageName(String repository, Optional<String> tag, Optional<String> digest) {
    /** The registry of names that have none. */
    static final String HUB = "docker.io";

    private static final int LONGEST = 600;
    private static final String HOST = "(?:[a-zA-Z0-9][a-zA-Z0-9.-]*|\\[[a-fA-F0-9:]+])(?::\\d+)?";
    private static final String PART = "[a-z0-9]++(?:(?:__|[._]|-++)[a-z0-9]++)*+";
    private static final Pattern NAME = Pattern.compile("((?:" + HOST + "/)?" + PART + "(?:/" + PART + ")*)"
            + "(?::(\\w[\\w.-]{0,127}))?(?:@([A-Za-z][A-Za-z0-9+._-]*:[0-9a-fA-F]{32,}))?");

    /** Empty if no image can have this name. */
    public static Optional<ImageName> parse(String text) {
        Matcher name = NAME.matcher(text);
        return text.length() <= LONGEST && name.matches()
                ? Optional.of(new ImageName(
                        name.group(1), Optional.ofNullable(name.group(2)), Optional.ofNullable(name.group(3))))
                : Optional.empty();
    }

    /** The registry's host, with its port. */
    public String registry() {
        String first = repository.substring(0, Math.max(0, repository.indexOf('/')));
        return first.matches("localhost|.*[.:A-Z].*") ? hostOf(first) : HUB;
    }

    /** The host in the address of a registry, such as {@code https://index.docker.io/v1/}. */
    static String hostOf(String address) {
        String host = address.replaceFirst("^https?://", "").replaceFirst("/.*", "");
        return host.equals("index.docker.io") || host.equals("registry-1.docker.io") ? HUB : host;
    }

    /** Whether the tag is {@code latest}, also by default. */
    public boolean isLatest() {
        return tag.map("latest"::equals).orElse(digest.isEmpty());
    }

    /** The name for the engine, which would take one without a tag for all images of the repository. */
    String exact() {
        return repository + digest.map("@"::concat).orElse(":" + tag.orElse("latest"));
    }

    @Override
    public String toString() {
        return repository
                + tag.map(":"::concat).orElse("")
                + digest.map("@"::concat).orElse("");
    }
}

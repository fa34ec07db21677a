package io.nonet.image.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A program that goes into an image.
 *
 * @param version that of the user's own build ends with {@code own.} and a checksum, so that a changed build gets a new image
 * @param own the file of the user's own build; empty for a release, and for a build whose folder the user has not named again
 */
public record Program(String name, String version, Optional<Path> own) {
    /** The form of a version. */
    public static final Pattern VERSION = Pattern.compile("\\d{1,5}\\.\\d{1,5}\\.\\d{1,5}(-[0-9A-Za-z.-]+)?");

    private static final String OWN = "own.";

    public Program(String name, String version) {
        this(name, requireUsable(name, version), Optional.empty());
    }

    /** The user's own build, which has printed this version. */
    public static Program ofUser(String name, String printed, String checksum, Path file) {
        return new Program(name, printed + (printed.contains("-") ? "." : "-") + OWN + checksum, Optional.of(file));
    }

    /**
     * Returns a version that an image can have.
     *
     * @throws EnvironmentUnusableException for any other. Docker's tags must not contain a plus sign, and Enterprise needs a licence
     */
    public static String requireUsable(String name, String version) {
        if (version.contains("+ent")) {
            throw new EnvironmentUnusableException(
                    name + " " + version + " is an Enterprise release, which starts only with a licence.",
                    "Choose the same version without +ent.");
        }
        if (!VERSION.matcher(version).matches()) {
            throw new EnvironmentUnusableException(
                    name + ": expected a version such as 1.14.3, found " + version + ".",
                    "Choose a version of that form.");
        }
        return version;
    }

    boolean isAvailable() {
        return own.isPresent() || !version.contains(OWN);
    }

    /** Whether a module in {@code images/go} builds this version. */
    boolean hasSource() {
        Pattern required =
                Pattern.compile("(?m)^require github.com/hashicorp/" + name + " v" + Pattern.quote(version) + "$");
        return RecipeFiles.startingWith("go/").keySet().stream()
                .filter(path -> path.endsWith("/go.mod"))
                .anyMatch(module -> required.matcher(RecipeFiles.text(module)).find());
    }

    @Override
    public String toString() {
        return name + " " + version;
    }
}

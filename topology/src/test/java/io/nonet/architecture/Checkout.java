package io.nonet.architecture;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the files of this repository for a test, whichever module's folder it runs in. */
public final class Checkout {
    private Checkout() {}

    /** The absolute path of a file, such as {@code examples/web.nomad.hcl}. */
    public static Path path(String first, String... more) {
        return root().resolve(first, more);
    }

    public static Path root() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("mvnw"))) {
            folder = folder.getParent();
        }
        return folder;
    }
}

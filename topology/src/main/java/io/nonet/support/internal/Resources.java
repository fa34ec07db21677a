package io.nonet.support.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the scripts and other texts in Nonet's jars. */
public final class Resources {
    private Resources() {}

    /** The text of a file in the package of a class, or at a path that begins with a slash. */
    public static String text(Class<?> beside, String name) {
        return new String(bytes(beside, name), UTF_8);
    }

    /** Returns the content of a file that is not text. */
    public static byte[] bytes(Class<?> beside, String name) {
        try (InputStream file = beside.getResourceAsStream(name)) {
            return requireNonNull(file, name).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the resource " + name, e);
        }
    }
}

package io.nonet.cluster.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;

/** Lets code that reads paths read a resource of the class path, whether that lies in a folder or in a jar. */
public final class ResourcePath {
    private ResourcePath() {}

    /** Reads a path, which is only valid during the call. */
    public interface Reader<T> {
        T read(Path path) throws IOException;
    }

    public static <T> T read(URL resource, Reader<T> reader) {
        URI source = URI.create(resource.toString());
        try {
            if (!source.getScheme().equals("jar")) {
                return reader.read(Path.of(source));
            }
            String[] jarAndEntry = source.getRawSchemeSpecificPart().split("!", 2);
            try (FileSystem jar = FileSystems.newFileSystem(Path.of(URI.create(jarAndEntry[0])))) {
                return reader.read(jar.getPath(URI.create(jarAndEntry[1]).getPath()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + source, e);
        }
    }
}

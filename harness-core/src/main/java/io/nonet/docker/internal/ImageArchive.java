package io.nonet.docker.internal;

import io.nonet.cluster.ExecResult;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The archive that {@code docker save} writes, while it is streamed from the host's Docker engine to another. */
public final class ImageArchive {
    /** An engine that unpacks less is taken to hang. */
    private static final long BYTES_PER_SECOND = 1_000_000;

    /** Prints the first file that the manifest names and the folder lacks. */
    private static final String LACKING = """
            chdir shift or die $!;
            open my $file, '<', 'manifest.json' or print 'manifest.json' and exit;
            my $image = (decode_json(join '', <$file>) // [])->[0] or print 'an image' and exit;
            print((grep { !-e } $image->{Config}, @{$image->{Layers} // []})[0] // '');
            """;

    private ImageArchive() {}

    /**
     * Has a reader read an archive, and tells how far it is.
     *
     * @throws IOException if the archive breaks off, whatever the reader makes of that
     */
    static void read(InputStream archive, Consumer<String> progress, ArchiveReader reader) throws IOException {
        Watched watched = new Watched(archive, progress);
        try {
            reader.read(watched);
        } catch (RuntimeException e) {
            if (watched.failure == null) {
                throw e;
            }
        }
        if (watched.failure != null) {
            throw watched.failure;
        }
    }

    /**
     * Checks the files of an archive. containerd's image store leaves out the layers that it has only unpacked (moby 49473).
     *
     * @param where runs a command where that folder is
     * @throws ExportException if one is missing
     */
    static void requireLayers(String folder, Function<List<String>, ExecResult> where) {
        String lacking = where.apply(List.of("perl", "-MJSON::PP", "-e", LACKING, folder))
                .stdout();
        if (!lacking.isEmpty()) {
            throw new ExportException("its archive lacks " + lacking);
        }
    }

    static Duration timeToUnpack(long bytes) {
        return Duration.ofMinutes(5).plusSeconds(bytes / BYTES_PER_SECOND);
    }

    private static final class Watched extends FilterInputStream {
        private final Consumer<String> progress;
        private long bytes;
        private volatile @Nullable IOException failure;

        Watched(InputStream archive, Consumer<String> progress) {
            super(archive);
            this.progress = progress;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            try {
                int count = super.read(buffer, offset, length);
                bytes += Math.max(0, count);
                progress.accept(megabytes(bytes) + " sent");
                return count;
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }

    interface ArchiveReader {
        void read(InputStream archive) throws IOException;
    }

    /** Returns a text such as {@code 120 MB}, in the units that Docker prints. */
    public static String megabytes(long bytes) {
        return (bytes + 999_999) / 1_000_000 + " MB";
    }
}

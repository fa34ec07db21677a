package consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.testcontainers.images.builder.Transferable;

/** Nonet leaves Testcontainers the libraries that it needs for the user's own containers. */
class OwnContainersTest {
    @Test
    void packsAFileForAContainer() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(packed)) {
            Transferable.of("create table orders").transferTo(tar, "/init.sql");
        }

        assertThat(packed.toString()).contains("init.sql", "create table orders");
    }
}

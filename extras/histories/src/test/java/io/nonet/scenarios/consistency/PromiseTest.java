package io.nonet.scenarios.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.client.consul.Consistency;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class PromiseTest {
    /** Tests run in the module's folder. */
    private static final Path DOCUMENT = Checkout.path("docs/consistency.md");

    @Test
    void theDocumentationHasAllPromisesAndQuotes() throws IOException {
        String document = Files.readString(DOCUMENT);
        assertThat(table())
                .isNotEmpty()
                .allSatisfy(promise -> assertThat(document).contains(promise.allowed()))
                .flatExtracting(Promise::sources)
                .allSatisfy(citation -> assertThat(document).contains(citation.page(), "\"" + citation.quote() + "\""));
    }

    @Test
    void theTableHasEachModeAndDisturbanceOnce() {
        assertThat(table())
                .extracting(promise -> promise.mode() + " " + promise.disturbance())
                .doesNotHaveDuplicates()
                .hasSize(3 * ServerFault.values().length);
    }

    private static List<Promise> table() {
        return Arrays.stream(ServerFault.values())
                .flatMap(disturbance -> Arrays.stream(Consistency.values()).map(mode -> new Promise(mode, disturbance)))
                .toList();
    }
}

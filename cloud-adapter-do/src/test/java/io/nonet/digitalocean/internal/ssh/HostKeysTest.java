package io.nonet.digitalocean.internal.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.digitalocean.internal.ssh.SshAccess.HostKeys;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.Map;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostKeysTest {
    @TempDir
    private Path folder;

    @Test
    void readsKnownHostsOfAnEarlierRelease() throws Exception {
        Path file = Files.copy(
                Checkout.path("cli/src/test/resources/released/cluster/known_hosts"), folder.resolve("known_hosts"));
        HostKeys keys = new HostKeys(file, false);

        assertThat(keys.verifyServerKey(null, new InetSocketAddress("203.0.113.10", 22), key(file, 0)))
                .isTrue();
        assertThat(keys.verifyServerKey(null, new InetSocketAddress("203.0.113.11", 2222), key(file, 1)))
                .isTrue();
        assertThat(keys.verifyServerKey(null, new InetSocketAddress("203.0.113.11", 2222), key(file, 0)))
                .isFalse();
    }

    private static PublicKey key(Path file, int line) throws Exception {
        String entry = Files.readAllLines(file).get(line).replaceFirst("\\S+ ", "");
        return PublicKeyEntry.parsePublicKeyEntry(entry).resolvePublicKey(null, Map.of(), null);
    }
}

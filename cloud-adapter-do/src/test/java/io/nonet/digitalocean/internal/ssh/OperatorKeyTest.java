package io.nonet.digitalocean.internal.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorKeyTest {
    @TempDir
    private Path folder;

    @Test
    void writesAndReadsAPrivateFile() throws IOException {
        OperatorKey key = OperatorKey.generate();
        Path file = folder.resolve("ssh-key");
        key.write(file);
        assertThat(OperatorKey.read(file).publicLine())
                .isEqualTo(key.publicLine())
                .startsWith("ssh-ed25519 AAAA");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(file)).startsWith("-----BEGIN OPENSSH PRIVATE KEY-----");
    }

    @Test
    void readsTheRsaKeyOfAnEarlierVersion() throws Exception {
        KeyPair pair = KeyUtils.generateKeyPair(KeyPairProvider.SSH_RSA, 2048);
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(pair, "nonet", null, written);
        Path file = Files.write(folder.resolve("ssh-key"), written.toByteArray());
        assertThat(OperatorKey.read(file).publicLine()).isEqualTo(PublicKeyEntry.toString(pair.getPublic()) + " nonet");
    }

    @Test
    void textContainsOnlyThePublicKey() {
        OperatorKey key = OperatorKey.generate();
        assertThat(key).hasToString(key.publicLine());
    }

    @Test
    void namesAFileThatIsMissingOrContainsNoKey() throws IOException {
        Path file = folder.resolve("ssh-key");
        assertThatThrownBy(() -> OperatorKey.read(file))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("there is no file " + file);
        Files.writeString(file, "nothing");
        assertThatThrownBy(() -> OperatorKey.read(file))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining(file.toString());
    }
}

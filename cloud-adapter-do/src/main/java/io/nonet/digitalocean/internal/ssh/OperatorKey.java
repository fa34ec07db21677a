package io.nonet.digitalocean.internal.ssh;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.files.internal.OwnerOnly;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.util.security.SecurityUtils;

/** The SSH key for the machines of one run. It is an Ed25519 key, which the JVM creates much faster than an RSA key. */
public final class OperatorKey {
    private static final String COMMENT = "nonet";
    private static final int BITS = 256;

    private final KeyPair pair;

    private OperatorKey(KeyPair pair) {
        this.pair = pair;
    }

    public static OperatorKey generate() {
        try {
            return new OperatorKey(KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, BITS));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Ed25519 keys are not supported", e);
        }
    }

    /**
     * Reads a key that {@link #write} wrote.
     *
     * @throws EnvironmentUnusableException if the file is missing, or contains no key
     */
    public static OperatorKey read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Iterable<KeyPair> pairs =
                    SecurityUtils.loadKeyPairIdentities(null, NamedResource.ofName(file.toString()), in, null);
            // Null if the file contains no key.
            if (pairs != null && pairs.iterator().hasNext()) {
                return new OperatorKey(pairs.iterator().next());
            }
            throw new EnvironmentUnusableException(file + " does not contain a key.", restore(file));
        } catch (NoSuchFileException e) {
            throw new EnvironmentUnusableException(
                    "The SSH key for this cluster's machines is missing: there is no file " + file + ".",
                    restore(file),
                    e);
        } catch (IOException | GeneralSecurityException e) {
            throw new EnvironmentUnusableException("Cannot read " + file + ": " + e.getMessage(), restore(file), e);
        }
    }

    private static String restore(Path file) {
        return "Nobody can log in to the machines without this key: restore " + file.getFileName()
                + ", or remove the cluster by its run id.";
    }

    /**
     * Writes the private key in OpenSSH's format, to a file that only its owner can read.
     *
     * @throws IOException if the file cannot be written
     */
    public void write(Path file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(pair, COMMENT, null, bytes);
        } catch (GeneralSecurityException e) {
            throw new IOException("the key cannot be written", e);
        }
        OwnerOnly.write(file, bytes.toByteArray());
    }

    /** The public key in one line, as OpenSSH writes it. */
    public String publicLine() {
        return PublicKeyEntry.toString(pair.getPublic()) + " " + COMMENT;
    }

    KeyPair pair() {
        return pair;
    }

    /** Contains only the public key. */
    @Override
    public String toString() {
        return publicLine();
    }
}

package io.nonet.cli.internal.use;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SignatureException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureList;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.bc.BcPGPPublicKeyRingCollection;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentVerifierBuilderProvider;

/**
 * A publisher's OpenPGP key, which checks detached signatures of binary files with SHA-2.
 *
 * <p>The key is Nonet's own copy, so all its subkeys are trusted, and none expires: releases outlive the keys that signed them.
 *
 * @param armored one or more blocks in ASCII armor; text around them is ignored
 */
record PgpKey(String armored) {
    private static final Pattern BLOCK =
            Pattern.compile("(?s)-----BEGIN PGP PUBLIC KEY BLOCK-----.*?-----END PGP PUBLIC KEY BLOCK-----");
    private static final Set<Integer> HASHES =
            Set.of(HashAlgorithmTags.SHA256, HashAlgorithmTags.SHA384, HashAlgorithmTags.SHA512);

    /**
     * Checks that this key has signed the content.
     *
     * @param signatures the bytes of a file {@code .sig}; one valid signature in it is enough
     * @throws SignatureException if it has not; the message says why
     */
    void verify(byte[] content, byte[] signatures) throws SignatureException {
        List<PGPPublicKey> keys = keys();
        try {
            if (new BcPGPObjectFactory(signatures).nextObject() instanceof PGPSignatureList list) {
                for (PGPSignature signature : list) {
                    for (PGPPublicKey key : keys) {
                        if (isValid(signature, key, content)) {
                            return;
                        }
                    }
                }
            }
        } catch (IOException | PGPException | RuntimeException e) {
            // Bouncy Castle reports some malformed packets with unchecked exceptions.
            throw new SignatureException("the signature is not in OpenPGP's binary format", e);
        }
        throw new SignatureException("the signature is of another file, or by another key");
    }

    private static boolean isValid(PGPSignature signature, PGPPublicKey key, byte[] content) throws PGPException {
        if (signature.getSignatureType() != PGPSignature.BINARY_DOCUMENT
                || !HASHES.contains(signature.getHashAlgorithm())
                || signature.getKeyID() != key.getKeyID()) {
            return false;
        }
        signature.init(new BcPGPContentVerifierBuilderProvider(), key);
        signature.update(content);
        return signature.verify();
    }

    /** The key and its subkeys. */
    List<PGPPublicKey> keys() {
        List<PGPPublicKey> keys = new ArrayList<>();
        Matcher block = BLOCK.matcher(armored);
        while (block.find()) {
            try (InputStream packets = new ArmoredInputStream(
                    new ByteArrayInputStream(block.group().getBytes(UTF_8)))) {
                new BcPGPPublicKeyRingCollection(packets).forEach(ring -> ring.forEach(keys::add));
            } catch (IOException | PGPException e) {
                throw new IllegalStateException("This artifact was built with a broken key", e);
            }
        }
        return keys;
    }
}

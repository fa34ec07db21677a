package io.nonet.image.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SignatureException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.sig.KeyFlags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPPublicKeyRing;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureList;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.bc.BcPGPPublicKeyRingCollection;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentVerifierBuilderProvider;

/**
 * A publisher's OpenPGP key, which checks detached signatures of binary files with SHA-2.
 *
 * <p>The key is Nonet's own copy, so what it says of its subkeys is trusted. Releases outlive the keys that signed them, so a key counts
 * if one of the blocks allowed it to sign at the time of the signature.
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
        List<PGPPublicKeyRing> blocks = blocks();
        try {
            if (new BcPGPObjectFactory(signatures).nextObject() instanceof PGPSignatureList list) {
                for (PGPSignature signature : list) {
                    for (PGPPublicKeyRing block : blocks) {
                        if (isValid(signature, block, content)) {
                            return;
                        }
                    }
                }
            }
        } catch (IOException | PGPException | RuntimeException e) {
            // Bouncy Castle reports some malformed packets with unchecked exceptions.
            throw new SignatureException("the signature is not in OpenPGP's binary format", e);
        }
        throw new SignatureException("the signature is of another file, or by a key that is unknown or had expired");
    }

    private static boolean isValid(PGPSignature signature, PGPPublicKeyRing block, byte[] content) throws PGPException {
        PGPPublicKey key = block.getPublicKey(signature.getKeyID());
        Instant signed = signature.getCreationTime().toInstant();
        if (key == null
                || signature.getSignatureType() != PGPSignature.BINARY_DOCUMENT
                || !HASHES.contains(signature.getHashAlgorithm())
                || !isForSigning(key)
                || !isInForce(key, signed)
                || !isInForce(block.getPublicKey(), signed)) {
            return false;
        }
        signature.init(new BcPGPContentVerifierBuilderProvider(), key);
        signature.update(content);
        return signature.verify();
    }

    private static boolean isForSigning(PGPPublicKey key) {
        Iterable<PGPSignature> certifications = key::getSignatures;
        return StreamSupport.stream(certifications.spliterator(), false)
                .filter(PGPSignature::hasSubpackets)
                .anyMatch(one -> (one.getHashedSubPackets().getKeyFlags() & KeyFlags.SIGN_DATA) != 0);
    }

    private static boolean isInForce(PGPPublicKey key, Instant time) {
        Instant created = key.getCreationTime().toInstant();
        return !key.hasRevocation()
                && !time.isBefore(created)
                && (key.getValidSeconds() == 0 || time.isBefore(created.plusSeconds(key.getValidSeconds())));
    }

    /** The key and its subkeys, as each block has them. */
    List<PGPPublicKeyRing> blocks() {
        List<PGPPublicKeyRing> blocks = new ArrayList<>();
        Matcher block = BLOCK.matcher(armored);
        while (block.find()) {
            try (InputStream packets = new ArmoredInputStream(
                    new ByteArrayInputStream(block.group().getBytes(UTF_8)))) {
                new BcPGPPublicKeyRingCollection(packets).forEach(blocks::add);
            } catch (IOException | PGPException e) {
                throw new IllegalStateException("This artifact was built with a broken key", e);
            }
        }
        return blocks;
    }
}

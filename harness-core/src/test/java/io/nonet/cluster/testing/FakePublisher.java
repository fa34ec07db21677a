package io.nonet.cluster.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;

/** Signs files as HashiCorp does, with a new OpenPGP key (RFC 4880): version 4, RSA and SHA-256. */
public final class FakePublisher {
    /** A time in 2020, for the key. */
    private static final int CREATED = 1_600_000_000;

    private final KeyPair pair;
    private final byte[] publicKey;

    public FakePublisher() {
        this(2048);
    }

    /** @param bits the length of its key */
    public FakePublisher(int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(bits);
            pair = generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        RSAPublicKey rsa = (RSAPublicKey) pair.getPublic();
        publicKey = packet(
                6,
                join(bytes(4), seconds(CREATED), bytes(1), number(rsa.getModulus()), number(rsa.getPublicExponent())));
    }

    /** The public key in ASCII armor, with a signature of its own that lets it sign. */
    public String key() {
        return key(true, Duration.ZERO);
    }

    /** @param lifetime zero for a key that does not expire */
    public String key(boolean maySign, Duration lifetime) {
        byte[] fields = join(
                bytes(2, 27, maySign ? 3 : 1),
                lifetime.isZero() ? bytes() : join(bytes(5, 9), seconds(lifetime.toSeconds())));
        byte[] certified = join(publicKey, signature(0x1f, Duration.ZERO, fields, publicKey));
        return "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n"
                + Base64.getMimeEncoder(64, "\n".getBytes(UTF_8)).encodeToString(certified)
                + "\n-----END PGP PUBLIC KEY BLOCK-----\n";
    }

    /** The content of a file's {@code .sig}. */
    public byte[] sign(byte[] content) {
        return sign(content, Duration.ZERO);
    }

    /** A signature that was made so long after the key. */
    public byte[] sign(byte[] content, Duration later) {
        return signature(0, later, bytes(), content);
    }

    private static byte[] seconds(long seconds) {
        return ByteBuffer.allocate(4).putInt((int) seconds).array();
    }

    private byte[] signature(int type, Duration later, byte[] moreFields, byte[] content) {
        try {
            byte[] fingerprint = MessageDigest.getInstance("SHA-1").digest(publicKey);
            byte[] fields =
                    join(bytes(5, 2), seconds(CREATED + later.toSeconds()), bytes(22, 33, 4), fingerprint, moreFields);
            byte[] hashed = join(bytes(4, type, 1, 8, 0, fields.length), fields);
            byte[] signed = join(content, hashed, bytes(4, 0xff, 0, 0, 0, hashed.length));
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(pair.getPrivate());
            signature.update(signed);
            byte[] start = Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(signed), 2);
            return packet(2, join(hashed, bytes(0, 0), start, number(new BigInteger(1, signature.sign()))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] packet(int tag, byte[] body) {
        return join(bytes(0x81 | (tag << 2), body.length >> 8, body.length), body);
    }

    private static byte[] number(BigInteger number) {
        int bits = number.bitLength();
        byte[] signed = number.toByteArray();
        return join(bytes(bits >> 8, bits), Arrays.copyOfRange(signed, signed.length - (bits + 7) / 8, signed.length));
    }

    private static byte[] bytes(int... values) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Arrays.stream(values).forEach(bytes::write);
        return bytes.toByteArray();
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(bytes::writeBytes);
        return bytes.toByteArray();
    }
}

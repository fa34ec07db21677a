package io.nonet.cli.use;

import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A publisher's OpenPGP key, which checks detached signatures. It knows the part of RFC 4880 that HashiCorp uses: version 4, RSA and SHA-2.
 *
 * <p>The key is Nonet's own copy, so all its subkeys are trusted, and none expires: releases outlive the keys that signed them.
 *
 * @param armored one or more blocks in ASCII armor; text around them is ignored
 */
record PgpKey(String armored) {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN PGP PUBLIC KEY BLOCK-----\n(?:.+\n)*\n([A-Za-z0-9+/\n]+)");

    private static final int SIGNATURE = 2;
    private static final int PUBLIC_KEY = 6;
    private static final int PUBLIC_SUBKEY = 14;
    private static final int VERSION = 4;
    private static final int OF_BINARY_FILE = 0;
    private static final int RSA = 1;
    private static final Map<Integer, String> ALGORITHMS =
            Map.of(8, "SHA256withRSA", 9, "SHA384withRSA", 10, "SHA512withRSA");

    private record Packet(int tag, ByteBuffer body) {}

    /**
     * Checks that this key has signed the content.
     *
     * @param signatures the bytes of a file {@code .sig}; one valid signature in it is enough
     * @throws SignatureException if it has not; the message says why
     */
    void verify(byte[] content, byte[] signatures) throws SignatureException {
        List<RSAPublicKey> keys = keys();
        try {
            for (Packet packet : packets(signatures)) {
                if (packet.tag() == SIGNATURE && isValid(packet.body(), content, keys)) {
                    return;
                }
            }
        } catch (BufferUnderflowException e) {
            throw new SignatureException("the signature is not in OpenPGP's binary format", e);
        } catch (GeneralSecurityException e) {
            throw new SignatureException(e.getMessage(), e);
        }
        throw new SignatureException("the signature is of another file, or by another key");
    }

    /** Section 5.2.3 has the fields, and 5.2.4 what is hashed. */
    private static boolean isValid(ByteBuffer body, byte[] content, List<RSAPublicKey> keys)
            throws GeneralSecurityException {
        if (body.get() != VERSION || body.get() != OF_BINARY_FILE || body.get() != RSA) {
            return false;
        }
        String algorithm = ALGORITHMS.get((int) body.get());
        if (algorithm == null) {
            return false;
        }
        take(body, body.getChar());
        int hashed = body.position();
        // The fields that are not signed, and the hash's first two bytes.
        take(body, body.getChar() + 2);
        byte[] value = number(body);
        for (RSAPublicKey key : keys) {
            int size = (key.getModulus().bitLength() + 7) / 8;
            if (value.length > size) {
                continue;
            }
            Signature signature = Signature.getInstance(algorithm);
            signature.initVerify(key);
            signature.update(content);
            signature.update(body.slice(0, hashed));
            signature.update(ByteBuffer.allocate(6)
                    .put((byte) VERSION)
                    .put((byte) 0xff)
                    .putInt(hashed)
                    .flip());
            // OpenPGP leaves out leading zeros, and Java needs them.
            byte[] padded = new byte[size];
            System.arraycopy(value, 0, padded, size - value.length, value.length);
            if (signature.verify(padded)) {
                return true;
            }
        }
        return false;
    }

    /** The key and its subkeys; section 5.5.2. */
    List<RSAPublicKey> keys() {
        List<RSAPublicKey> keys = new ArrayList<>();
        Matcher block = BLOCK.matcher(armored);
        while (block.find()) {
            for (Packet packet : packets(Base64.getMimeDecoder().decode(block.group(1)))) {
                ByteBuffer body = packet.body();
                boolean isKey = packet.tag() == PUBLIC_KEY || packet.tag() == PUBLIC_SUBKEY;
                if (isKey && body.get(0) == VERSION && body.get(5) == RSA) {
                    body.position(6);
                    keys.add(rsa(new BigInteger(1, number(body)), new BigInteger(1, number(body))));
                }
            }
        }
        return keys;
    }

    private static RSAPublicKey rsa(BigInteger modulus, BigInteger exponent) {
        try {
            return (RSAPublicKey) KeyFactory.getInstance("RSA").generatePublic(new RSAPublicKeySpec(modulus, exponent));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This artifact was built with a broken key", e);
        }
    }

    /** Section 4.2 has the two formats of a packet's header. */
    private static List<Packet> packets(byte[] bytes) {
        List<Packet> packets = new ArrayList<>();
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (rest.hasRemaining()) {
            int header = Byte.toUnsignedInt(rest.get());
            boolean isNew = (header & 0x40) != 0;
            int length = isNew ? newLength(rest) : oldLength(rest, header & 3);
            packets.add(new Packet(isNew ? header & 0x3f : (header >> 2) & 0xf, ByteBuffer.wrap(take(rest, length))));
        }
        return packets;
    }

    private static int oldLength(ByteBuffer rest, int type) {
        return switch (type) {
            case 0 -> Byte.toUnsignedInt(rest.get());
            case 1 -> rest.getChar();
            case 2 -> rest.getInt();
            default -> rest.remaining();
        };
    }

    private static int newLength(ByteBuffer rest) {
        int first = Byte.toUnsignedInt(rest.get());
        if (first < 192) {
            return first;
        }
        return first == 255 ? rest.getInt() : ((first - 192) << 8) + Byte.toUnsignedInt(rest.get()) + 192;
    }

    /** A number starts with the count of its bits; section 3.2. */
    private static byte[] number(ByteBuffer rest) {
        return take(rest, (rest.getChar() + 7) / 8);
    }

    private static byte[] take(ByteBuffer rest, int length) {
        if (length < 0 || length > rest.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        rest.get(bytes);
        return bytes;
    }
}

package io.nonet.support.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.CharConversionException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.MalformedInputException;

/** Reads users' files as UTF-8, and says what is wrong with any other. */
public final class Utf8 {
    public static final String BYTE_ORDER_MARK = "\uFEFF";

    /** The parsers of HCL 1 and JSON, in Consul, Nomad and Vault, refuse the mark. That of HCL 2 skips it. */
    public static final String MARK_REFUSED =
            "it begins with a byte order mark, which %s refuses in such a file; save it as UTF-8 without BOM";

    private Utf8() {}

    /**
     * The text, with its byte order mark if it has one.
     *
     * @throws CharConversionException if the bytes are not text in UTF-8; its message is the {@link #problem}
     */
    public static String decode(byte[] bytes) throws CharConversionException {
        try {
            String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.contains("\0")) {
                throw new MalformedInputException(1);
            }
            return text;
        } catch (CharacterCodingException e) {
            throw new CharConversionException(problem(bytes));
        }
    }

    public static String withoutMark(String text) {
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** Leaves out what is not text. So a search also finds a file in another encoding, which {@link #decode} then refuses. */
    public static String forSearch(byte[] bytes) {
        return new String(bytes, UTF_8).replaceAll("[\0\uFEFF\uFFFD]", "");
    }

    /** The cause and the remedy for bytes that are not text in UTF-8. */
    public static String problem(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        // UTF-16 has a null byte beside each ASCII character, perhaps after a mark of two invalid bytes.
        if (text.matches("(?s)(\uFFFD{2})?(\0[^\0]|[^\0]\0){2}.*")) {
            return "it is in UTF-16; save it as UTF-8";
        }
        if (text.contains("\0")) {
            return "it is a binary file, not text in UTF-8";
        }
        long line = text.substring(0, text.indexOf('\uFFFD') + 1).lines().count();
        return "line " + line + " is not in UTF-8; save the file as UTF-8";
    }
}

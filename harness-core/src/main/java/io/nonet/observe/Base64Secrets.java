package io.nonet.observe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds secrets in base64 of either alphabet. Immutable.
 *
 * <p>It reads a whole text as one stream of bits, and skips what is no digit. So offsets, padding and line breaks do not matter. Six bytes
 * in a row are enough, since a line may be cut off, or come alone.
 */
final class Base64Secrets {
    private static final int PIECE_BYTES = 6;

    /** Fewer would be found in ordinary words. */
    private static final int SHORTEST_BYTES = 4;

    private static final int DIGIT_BITS = 6;
    private static final String DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/-_";

    /** A line break as JSON or a URL has it, or else digits with their padding. */
    private static final Pattern WORD =
            Pattern.compile("(?i:%0[AD])|\\\\++[nr]|(?<digits>(?:[\\w+/-]|%2[BbFf]|\\\\/)++)(?:=|%3[Dd]){0,2}+");

    /** Sorted. */
    private final long[] pieces;

    /** The lengths in bytes of a piece, and of shorter secrets. */
    private final int[] lengths;

    /** @param endBit where its bits end in the stream */
    private record Word(int start, int end, long endBit) {}

    Base64Secrets(List<String> secrets) {
        List<byte[]> all = secrets.stream()
                .map(secret -> secret.getBytes(UTF_8))
                .filter(bytes -> bytes.length >= SHORTEST_BYTES)
                .toList();
        pieces = all.stream().flatMapToLong(Base64Secrets::pieces).sorted().toArray();
        lengths = all.stream()
                .mapToInt(bytes -> Math.min(bytes.length, PIECE_BYTES))
                .distinct()
                .toArray();
    }

    private static LongStream pieces(byte[] secret) {
        int length = Math.min(secret.length, PIECE_BYTES);
        return IntStream.rangeClosed(0, secret.length - length).mapToLong(start -> {
            long bits = 0;
            for (int i = start; i < start + length; i++) {
                bits = bits << Byte.SIZE | Byte.toUnsignedInt(secret[i]);
            }
            return piece(bits, length);
        });
    }

    /** The last bytes of these bits, behind a bit that tells their number. */
    private static long piece(long bits, int length) {
        long lead = 1L << (length * Byte.SIZE);
        return lead | (bits & (lead - 1));
    }

    /** Where the words end that have bits of a secret, by where they start. */
    SortedMap<Integer, Integer> find(String text) {
        SortedMap<Integer, Integer> ends = new TreeMap<>();
        if (pieces.length == 0) {
            return ends;
        }
        Deque<Word> recent = new ArrayDeque<>();
        long bits = 0;
        long count = 0;
        Matcher word = WORD.matcher(text);
        while (word.find()) {
            String digits = word.group("digits");
            if (digits == null) {
                continue;
            }
            long firstSecretBit = Long.MAX_VALUE;
            for (char digit : unescaped(digits).toCharArray()) {
                int index = DIGITS.indexOf(digit);
                bits = bits << DIGIT_BITS | (index < 64 ? index : index - 2);
                count += DIGIT_BITS;
                int back = bitsSincePiece(bits);
                if (back > 0) {
                    firstSecretBit = Math.min(firstSecretBit, count - back);
                }
            }
            recent.addLast(new Word(word.start(), word.end(), count));
            for (Word earlier : recent) {
                if (earlier.endBit() > firstSecretBit) {
                    ends.put(earlier.start(), earlier.end());
                }
            }
            while (recent.getFirst().endBit() < count - Long.SIZE) {
                recent.removeFirst();
            }
        }
        return ends;
    }

    private static String unescaped(String digits) {
        return digits.replace("\\", "")
                .replace("%2B", "+")
                .replace("%2b", "+")
                .replace("%2F", "/")
                .replace("%2f", "/");
    }

    /** How many bits ago a piece has begun that ends in the last digit; 0 if none does. */
    private int bitsSincePiece(long bits) {
        int back = 0;
        for (int spare = 0; spare < DIGIT_BITS; spare += 2) {
            for (int length : lengths) {
                if (Arrays.binarySearch(pieces, piece(bits >>> spare, length)) >= 0) {
                    back = Math.max(back, spare + length * Byte.SIZE);
                }
            }
        }
        return back;
    }
}

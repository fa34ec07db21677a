package io.nonet.pipeline.internal.init;

/** Writes patterns for the keys {@code each} and {@code reads}. */
final class Globs {
    private Globs() {}

    /** The pattern of one path, whatever characters it has. */
    static String literal(String path) {
        return path.replaceAll("[*?\\[{]", "\\\\$0");
    }

    /** @param folder empty for that of {@code nonet.yaml} */
    static String in(String folder, String pattern) {
        return folder.isEmpty() ? pattern : literal(folder) + "/" + pattern;
    }
}

package io.nonet.export.internal;

import io.nonet.cli.internal.command.SecretMask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A part of a recorded command's text: literal text, a secret, or a value that the replay must look up. */
sealed interface Piece {
    record Text(String text) implements Piece {}

    record Secret(String variable) implements Piece {}

    record Found(Lookup lookup) implements Piece {}

    /** What may be a name or an ID. A node's may have its region or its domain after it, but no extension of a file. */
    Pattern NAME = Pattern.compile(
            "(?<![\\w-])(?:\\p{XDigit}{8}-\\.\\.\\.|[a-z0-9][a-z0-9-]*+(?!\\w|\\.(?!global|node|dc)\\w))");

    static List<Piece> of(String text) {
        List<Piece> pieces = new ArrayList<>();
        int done = 0;
        for (MatchResult mark : SecretMask.MARK.matcher(text).results().toList()) {
            pieces.add(new Text(text.substring(done, mark.start())));
            pieces.add(new Secret(mark.group(1)));
            done = mark.end();
        }
        pieces.add(new Text(text.substring(done)));
        pieces.removeIf(new Text("")::equals);
        return pieces;
    }

    /** Splits a word into pieces, with what the names and IDs of the record stand for. */
    static List<Piece> of(String word, Map<String, Lookup> bindings) {
        List<Piece> pieces = new ArrayList<>();
        int done = 0;
        for (MatchResult name : NAME.matcher(word).results().toList()) {
            Lookup meaning = bindings.get(name.group());
            // Within a sentence or a script, a node's name without a digit may be an ordinary word.
            boolean isPlain =
                    name.group().matches("[a-z]+") && !(meaning instanceof Lookup.Prefix) && word.contains(" ");
            if (meaning != null && !(meaning instanceof Lookup.Same) && !isPlain) {
                pieces.addAll(of(word.substring(done, name.start())));
                pieces.add(new Found(meaning));
                done = name.end();
            }
        }
        pieces.addAll(of(word.substring(done)));
        return pieces;
    }

    /** Each once, in their order. */
    static List<String> names(List<String> texts) {
        return texts.stream()
                .flatMap(text -> NAME.matcher(text).results())
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    static List<String> names(List<String> texts, Set<String> among) {
        return names(texts).stream().filter(among::contains).toList();
    }
}

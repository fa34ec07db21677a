package io.nonet.cli.export;

import io.nonet.cli.command.SecretMask;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A part of a recorded text. That of a secret is the name of its variable. */
record Piece(Kind kind, String text) {
    enum Kind {
        TEXT,
        SECRET,
        NODE
    }

    /** A node in a list, a link, an option, or before a path. */
    private static final Pattern IN_OWN_WORD = Pattern.compile("(?<![^,>=])([a-z0-9-]+)(?![^,>:])");

    /** A word that is only a node, perhaps with the region, as Nomad names its servers. */
    private static final Pattern IN_PROGRAM = Pattern.compile("\\A(?:-[\\w-]+=)?([a-z0-9-]+)(?:\\.global)?\\z");

    static List<Piece> of(String text) {
        List<Piece> pieces = new ArrayList<>();
        int done = 0;
        for (MatchResult mark : SecretMask.MARK.matcher(text).results().toList()) {
            pieces.add(new Piece(Kind.TEXT, text.substring(done, mark.start())));
            pieces.add(new Piece(Kind.SECRET, mark.group(1)));
            done = mark.end();
        }
        pieces.add(new Piece(Kind.TEXT, text.substring(done)));
        pieces.removeIf(piece -> piece.text.isEmpty());
        return pieces;
    }

    static List<Piece> ofOwn(String word, Set<String> nodes) {
        return withNodes(word, IN_OWN_WORD, nodes);
    }

    static List<Piece> ofProgram(String word, Set<String> nodes) {
        return withNodes(word, IN_PROGRAM, nodes);
    }

    private static List<Piece> withNodes(String word, Pattern place, Set<String> nodes) {
        List<Piece> pieces = new ArrayList<>();
        int done = 0;
        for (MatchResult name : place.matcher(word).results().toList()) {
            if (nodes.contains(name.group(1))) {
                pieces.addAll(of(word.substring(done, name.start(1))));
                pieces.add(new Piece(Kind.NODE, name.group(1)));
                done = name.end(1);
            }
        }
        pieces.addAll(of(word.substring(done)));
        return pieces;
    }
}

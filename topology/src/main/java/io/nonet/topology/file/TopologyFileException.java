package io.nonet.topology.file;

import io.nonet.topology.TopologyException;

/** A topology file is invalid. The message says where, what was expected there, and what was found. */
public final class TopologyFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TopologyFileException(String file, int line, int column, TopologyException broken) {
        super(file + ":" + line + ":" + column + ": " + broken.getMessage(), broken);
    }
}

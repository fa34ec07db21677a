package io.nonet.stream.internal;

import java.io.IOException;

/** The way to a machine has failed. That says nothing about the command or the server at its end. */
public final class LostException extends IOException {
    private static final long serialVersionUID = 1L;

    LostException(String why) {
        super(why);
    }
}

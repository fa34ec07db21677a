package io.nonet.cli.internal.settings;

import io.nonet.support.internal.WrongInput;

/** The value of a key is wrong, or does not go with another. */
public final class WrongSettingException extends RuntimeException implements WrongInput {
    private static final long serialVersionUID = 1L;

    private final String key;

    /** One whose message names the option as the command line has it. */
    public WrongSettingException(Key key, String message) {
        super(message);
        this.key = key.name();
    }

    /** The name of the key that is to blame. */
    public String key() {
        return key;
    }

    /** The exception for a problem with the value of a key; the message begins with its option. */
    public static WrongSettingException wrong(Key key, String problem) {
        return new WrongSettingException(key, key.option() + ": " + problem);
    }
}

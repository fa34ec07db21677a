package io.nonet.topology.settings.internal;

import java.util.regex.Pattern;

/** Tells from the words of a setting whether it is a secret, or makes an agent too quiet. */
public final class SettingWords {
    private SettingWords() {}

    /** Whether a key has a word such as {@code password}. */
    public static boolean namesASecret(String key) {
        return SECRET_NAME.matcher(key).find();
    }

    public static final Pattern SECRET_NAME = Pattern.compile(
            "(?i)token|secret|passw|passphrase|pwd|credential|encrypt|(?<![a-z])(pass|auth|(api)?key|dsn)(?![a-z])");

    /** Whether a setting lowers the log level so far that scenarios cannot read from the logs who leads. */
    public static boolean isTooQuiet(AgentSetting setting) {
        return setting.key().equals("log_level") && setting.text().matches("(?i)warn(ing)?|err(or)?|off");
    }
}

package io.nonet.jobs.internal.vault;

import io.nonet.client.nomad.TaskState;
import java.util.regex.Pattern;

/** What Nomad's events say of a task's token for Vault. */
public final class VaultLogin {
    /** The messages in {@code client/allocrunner/taskrunner/vault_hook.go} of Nomad 1.6.3 to 2.0.5. */
    private static final Pattern FAILED = Pattern.compile("Vault: (server )?failed to (derive|renew) vault token");

    private VaultLogin() {}

    /** Whether Nomad has killed the task with this event, since it got no token or lost it. */
    public static boolean hasFailed(TaskState.Event event) {
        return FAILED.matcher(event.displayMessage()).lookingAt();
    }

    /** Vault's own words, which follow its address and the status; or else the whole message. On one line. */
    public static String reason(TaskState.Event event) {
        return event.displayMessage()
                .replaceFirst("(?s).*\\bErrors:\\s*\\*", "")
                .replaceAll("\\s+", " ")
                .strip();
    }
}

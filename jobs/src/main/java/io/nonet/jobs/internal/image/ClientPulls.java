package io.nonet.jobs.internal.image;

import io.nonet.client.nomad.TaskState.Event;

/** What a task's events say about a pull by its client, which is never the job's doing. */
public final class ClientPulls {
    /** What to do about it. */
    public static final String REMEDY =
            "Nonet could not hand this image to the clients beforehand, since only the running task knows its name or its login."
                    + " Give them the image with nonet image load, or a login with --registry-login";

    private ClientPulls() {}

    /** Whether a pull has begun, or has failed. */
    public static boolean isPull(Event event) {
        return isFailure(event)
                || (event.type().equals("Driver") && event.displayMessage().startsWith("Downloading image"));
    }

    /** By {@code recoverablePullError} and {@code pullImage} in {@code drivers/docker}. */
    public static boolean isFailure(Event event) {
        return event.type().equals("Driver Failure")
                && event.displayMessage().matches("(?is).*(failed to pull|failed to find docker auth).*");
    }
}

package io.nonet.jobs.internal.image;

/** The advice for a task that has failed because its Nomad client could not pull its Docker image. Such a failure is never blamed on the job. */
public final class ClientPulls {
    /** What to do about it. */
    public static final String REMEDY =
            "Nonet could not hand this image to the clients beforehand, since only the running task knows its name or its login."
                    + " Give them the image with nonet image load, or a login with --registry-login";

    private ClientPulls() {}
}

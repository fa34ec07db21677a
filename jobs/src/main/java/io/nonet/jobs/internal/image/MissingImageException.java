package io.nonet.jobs.internal.image;

import io.nonet.docker.internal.ImageName;
import io.nonet.docker.internal.PullError;

/** The clients cannot get an image. The message says why, and reads on from the image's name. */
public final class MissingImageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String remedy;
    private final boolean blamesEnvironment;

    MissingImageException(String problem, String remedy, boolean blamesEnvironment) {
        super(problem);
        this.remedy = remedy;
        this.blamesEnvironment = blamesEnvironment;
    }

    /**
     * Makes the exception for a pull that the user's engine has tried.
     *
     * @param more what else went wrong, in lines that each begin with a line break
     * @param architecture that of the clients
     */
    static MissingImageException ofPull(ImageName image, String error, String more, String architecture) {
        PullError kind = PullError.of(image.toString(), error);
        String registry = image.registry();
        String logIn = "docker login" + (registry.equals("docker.io") ? "" : " " + registry);
        String build = "if you build it yourself, run docker build --tag " + image.repository()
                + image.tag().map(":"::concat).orElse("") + " FOLDER";
        String remedy = switch (kind) {
            case RATE_LIMIT ->
                registry + " limits how often you may pull. Try again later, or get a higher limit with "
                        + logIn
                        + ", or give your engine a mirror. Once your engine has the image, Nonet pulls it no more";
            case LOGIN -> registry + " wants credentials, and has accepted none of yours. Run " + logIn;
            case NAME_OR_LOGIN ->
                registry
                        + " has no such repository, or does not show it to you. Check the name; if it is private, run "
                        + logIn + "; " + build;
            case ARCHITECTURE ->
                "it does not exist for linux/" + architecture
                        + ", which the clients run. Choose a tag that does. If your"
                        + " engine emulates another architecture, as Docker Desktop does, run docker pull --platform linux/"
                        + (architecture.equals("amd64") ? "arm64" : "amd64") + " " + image + " first";
            case NAME -> registry + " does not have it. Correct its name or tag; " + build;
            case UNREACHABLE ->
                "your engine does not reach " + registry
                        + ". Check the network, and the engine's proxy and certificates; " + build;
            case FORMAT -> "its layers are probably packed with zstd. Upgrade your Docker engine to 23 or newer";
            case FULL_DISK -> "make room for your engine: docker system df shows what uses its disk";
            case OTHER -> "see whether docker pull " + image + " works; " + build;
        };
        return new MissingImageException(
                "which cannot be pulled and is not in your Docker engine: " + error + more,
                remedy,
                kind == PullError.RATE_LIMIT || kind == PullError.FORMAT || kind == PullError.FULL_DISK);
    }

    static MissingImageException ofFullDisk(String error) {
        return new MissingImageException(
                "for which your Docker engine has no room: " + error,
                "make room for three times its size: docker system df shows what uses the disk",
                true);
    }

    /** What to do, beginning in lower case and without a full stop. */
    public String remedy() {
        return remedy;
    }

    /** Whether nothing is wrong with the image's name, nor with what the user has given. */
    public boolean blamesEnvironment() {
        return blamesEnvironment;
    }
}

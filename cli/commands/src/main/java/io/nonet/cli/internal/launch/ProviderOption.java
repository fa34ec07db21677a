package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.CliCommand.CommandOptions;
import picocli.CommandLine.Option;

/** The option {@code --on}, which chooses the provider. */
public final class ProviderOption extends CommandOptions {
    private enum Provider {
        DOCKER,
        DIGITALOCEAN
    }

    @Option(
            names = "--on",
            paramLabel = "PROVIDER",
            defaultValue = "docker",
            description = "docker, or digitalocean (the account of DIGITALOCEAN_TOKEN). Default: ${DEFAULT-VALUE}.")
    private Provider provider = Provider.DOCKER;

    /** Whether the user chose DigitalOcean rather than Docker. */
    public boolean isCloud() {
        return provider == Provider.DIGITALOCEAN;
    }

    /** Whether the value of {@code --binaries} is a word, as it must be on DigitalOcean. On Docker it is a folder. */
    public boolean isWord(String binaries) {
        if ("upload".equalsIgnoreCase(binaries) || "download".equalsIgnoreCase(binaries)) {
            requireCloudFor("--binaries");
        } else if (isCloud()) {
            throw wrong("--binaries: expected download or upload on DigitalOcean, found " + binaries);
        }
        return isCloud();
    }

    /** Checks that an option was not given for Docker. */
    public void requireCloudFor(String option) {
        if (!isCloud() && isGiven(option)) {
            throw wrong(option + ": expected with --on digitalocean only");
        }
    }
}

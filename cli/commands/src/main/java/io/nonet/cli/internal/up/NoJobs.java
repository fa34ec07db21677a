package io.nonet.cli.internal.up;

import java.util.Optional;
import picocli.CommandLine.Command;

/** What {@code nonet up} is given in a build without the checker. */
@Command
final class NoJobs implements UpJobs {

    @Override
    public Optional<Given> given() {
        return Optional.empty();
    }

    @Override
    public String options() {
        return "";
    }

    @Override
    public void requireNoOptions() {}
}

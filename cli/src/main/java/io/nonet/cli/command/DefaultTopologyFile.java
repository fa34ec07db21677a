package io.nonet.cli.command;

import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.pipeline.internal.cluster.TopologyChoice;
import io.nonet.pipeline.internal.host.InputFile;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.file.TopologyFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The topology file that commands use without being told: {@code nonet.yaml} in the working directory. */
final class DefaultTopologyFile {
    private static final Pattern NAME_LINE = Pattern.compile("(?m)^name *:[ \\t]*[\"']?([^\\s\"']+)");

    private DefaultTopologyFile() {}

    /** The cluster that commands in a folder work on without {@code --name}. Never fails, whatever is in the file. */
    static String clusterName(Path folder) {
        try {
            return TopologyChoice.defaultFiles(folder).stream()
                    .findFirst()
                    .flatMap(DefaultTopologyFile::name)
                    .map(ClusterCommand::requireValid)
                    .orElse(ClusterCommand.DEFAULT_NAME);
        } catch (WrongFileException | TopologyException e) {
            return ClusterCommand.DEFAULT_NAME;
        }
    }

    private static Optional<String> name(Path file) {
        String text = InputFile.text(file);
        try {
            // The agents' configuration files do not matter for the name.
            return Optional.of(TopologyFile.parse(file.toString(), text, named -> "{}", like -> Optional.empty())
                    .name());
        } catch (TopologyFileException e) {
            // A typing error in another line must not make nonet down remove another cluster.
            return NAME_LINE.matcher(text).results().findFirst().map(line -> line.group(1));
        }
    }
}

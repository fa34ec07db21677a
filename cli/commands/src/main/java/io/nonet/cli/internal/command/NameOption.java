package io.nonet.cli.internal.command;

import io.nonet.cluster.internal.Project;
import java.nio.file.Path;

/** The option {@code --name}, as it stands in the commands that a message suggests. */
public final class NameOption {
    public static final String DEFAULT_NAME = "nonet";

    private NameOption() {}

    /**
     * The option that selects a cluster in a command that the user types next, with a space before it: {@code  --name other}. Empty for
     * the default name, unless a {@code nonet.yaml} in this process's folder would choose another cluster.
     */
    public static String of(String name) {
        Project project = new Project(Path.of(""));
        boolean isImplied = (name.equals(DEFAULT_NAME) || name.equals(project.withSuffix(DEFAULT_NAME)))
                && project.defaultName().equals(DEFAULT_NAME);
        return isImplied ? "" : " --name " + name;
    }
}

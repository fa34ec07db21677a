package io.nonet.jobs.internal.standin;

import io.nonet.jobs.internal.model.TaskBlock;

/**
 * The sentences that tell the user which values, images and files Nonet has invented for a job. Results keep only these texts, so code that
 * looks for an entry must build the same sentence.
 */
public final class PlaceholderTexts {
    public static final String HCL1 = "the old parser for HCL 1, which Nomad 1.9 has dropped";

    private PlaceholderTexts() {}

    /** How to get a version of Nomad that a job needs. */
    public static String versionChoice(String nomad) {
        return "Choose your version with --nomad " + nomad + ", or with the line versions: {nomad: " + nomad
                + "} in nonet.yaml";
    }

    public static String variable(String name) {
        return "the variable " + name;
    }

    public static String image(TaskBlock task) {
        return "the name of an image for task " + task.name();
    }

    public static String file(String path) {
        return "the file " + path.replaceFirst("^\\./", "") + ", which does not exist";
    }
}

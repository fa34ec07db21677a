package io.nonet.jobs.internal.standin;

import io.nonet.jobs.internal.model.TaskBlock;

/** The words for some of what Nonet makes up. {@code Substitutes} has only these texts, so whoever asks for it needs the same words. */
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

package io.nonet.jobs.internal.template;

/** The values that stand in for what a template reads. */
public final class TemplateValues {
    public static final String PLACEHOLDER = "placeholder";

    private TemplateValues() {}

    /** Returns the more specific of two values that uses of the same data accept. */
    static String typed(String one, String other) {
        return one.equals(TemplateValues.PLACEHOLDER) ? other : one;
    }
}

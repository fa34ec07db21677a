package io.nonet.jobs.internal.vault;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A policy of Vault whose paths may depend on the task that logs in, as in that of {@code nomad setup vault}. It names Nomad's auth method
 * by an accessor that only the user's own Vault has.
 */
public record TemplatedPolicy(String text) {
    /** An accessor, which may be a placeholder of Terraform, and a field of its alias. */
    private static final Pattern OF_ALIAS =
            Pattern.compile("\\{\\{\\s*identity\\.entity\\.aliases\\.(\\$\\{[^{}]*}|[^.{}\\s]+)\\.([\\w.]+)\\s*}}");

    /** The text for a Vault in which Nomad's auth method has this accessor. */
    public String withAccessor(String accessor) {
        return OF_ALIAS.matcher(text)
                .replaceAll(part -> Matcher.quoteReplacement(
                        isOfNomad(part.group(1), part.group(2))
                                ? "{{identity.entity.aliases." + accessor + "." + part.group(2) + "}}"
                                : part.group()));
    }

    /** The text with the values that Vault would fill in for a task, as far as these are known before it runs. */
    public String forTask(String namespace, String job, String task) {
        Map<String, String> values = Map.of(
                "name", job,
                "metadata.nomad_namespace", namespace,
                "metadata.nomad_job_id", job,
                "metadata.nomad_task", task);
        return OF_ALIAS.matcher(text)
                .replaceAll(part -> Matcher.quoteReplacement(
                        isOfNomad(part.group(1), part.group(2))
                                ? values.getOrDefault(part.group(2), part.group())
                                : part.group()));
    }

    private static boolean isOfNomad(String accessor, String field) {
        return accessor.startsWith("auth_jwt_") || field.startsWith("metadata.nomad_");
    }
}

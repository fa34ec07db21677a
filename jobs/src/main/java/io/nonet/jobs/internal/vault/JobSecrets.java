package io.nonet.jobs.internal.vault;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.jobs.internal.vault.Engines.Secret;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Compares the secrets that a job's templates read from Vault with those that the user has given. */
public final class JobSecrets {
    public final List<SecretRead> reads;

    private final JobSpec spec;
    private final JobModel job;
    private final Map<String, Map<String, String>> given;

    /** @param given values by path and key */
    public JobSecrets(JobSpec spec, Map<String, Map<String, String>> given) {
        this.spec = spec;
        this.given = given;
        this.job = JobReader.read(spec);
        this.reads = job.groups().stream()
                .filter(group -> group.count() > 0)
                .flatMap(group -> group.tasks().stream())
                .flatMap(task -> task.secretReads().stream())
                .toList();
    }

    /** The calls that read engines of type key-value. A secret that was given is in one, whatever its path looks like. */
    public List<SecretRead> ofKeyValues() {
        return reads.stream()
                .filter(read -> read.looksLikeKeyValue() || (!read.writes() && given.containsKey(read.path)))
                .toList();
    }

    /** The engines that a new Vault gets for the job. */
    private Engines engines() {
        Engines engines = new Engines(Map.of());
        engines.addFor(ofKeyValues());
        return engines;
    }

    /** The given values, in those of their secrets that these engines have. */
    public Map<Secret, ObjectNode> givenIn(Engines engines) {
        Map<Secret, ObjectNode> found = new HashMap<>();
        given.forEach((path, values) -> engines.find(path)
                .ifPresent(secret -> values.forEach(found.computeIfAbsent(secret, any -> Json.object())::put)));
        return found;
    }

    /** What a Vault with only the given secrets lacks. */
    public List<String> missing() {
        Engines engines = engines();
        Map<Secret, ObjectNode> values = givenIn(engines);
        return missing(engines, secret -> Optional.ofNullable(values.get(secret)));
    }

    /** What the templates would wait for or render as {@code <no value>}, each with the option that gives it. */
    public List<String> missing(Engines engines, Function<Secret, Optional<ObjectNode>> content) {
        Set<String> found = new LinkedHashSet<>();
        for (SecretRead read : reads.stream().filter(one -> one.isCertain).toList()) {
            if (lacksEngine(read, engines)) {
                found.add(
                        "Vault's engine for " + read.path
                                + ", which is not provided: Nonet mounts only engines of type key-value (--vault-setup SCRIPT)");
            }
            engines.find(read).ifPresent(secret -> {
                Optional<ObjectNode> values = content.apply(secret);
                List<String> keys = read.requiredKeys(secret.version());
                if (values.isEmpty() && keys.isEmpty()) {
                    found.add("the secret " + secret + " (--secret " + secret + "/KEY=…)");
                }
                keys.stream()
                        .filter(key -> values.filter(some -> some.has(key)).isEmpty())
                        .forEach(key -> found.add("the secret " + secret + "/" + key + " (--secret)"));
            });
        }
        return List.copyOf(found);
    }

    private static boolean lacksEngine(SecretRead read, Engines engines) {
        return !read.isBuiltIn()
                && !read.path.startsWith("auth/")
                && !engines.serve(read.path)
                && !(read.isComputed() && read.looksLikeKeyValue());
    }

    /**
     * The job with made-up answers in place of the calls for which no secret can be made up.
     *
     * @param keepsEngines whether somebody provides the engines that are not of type key-value
     */
    public JobSpec withMadeUpAnswers(boolean keepsEngines, Consumer<String> madeUp) {
        Engines engines = engines();
        JobEditor editor = new JobEditor(spec);
        job.tasks().stream()
                .filter(TaskBlock::usesVault)
                .flatMap(task -> task.templates().stream())
                .forEach(template -> editor.setText(
                        template,
                        template.content()
                                .get()
                                .withMadeUpAnswers(
                                        read -> lacksEngine(read, engines) ? !keepsEngines : read.isComputed(),
                                        read -> madeUp.accept(
                                                lacksEngine(read, engines)
                                                        ? "the answers of Vault's engine for " + read.path
                                                                + ", which is not provided (--vault-setup SCRIPT)"
                                                        : "the secrets at " + read.path
                                                                + ", whose path a template computes"))));
        return editor.spec();
    }
}

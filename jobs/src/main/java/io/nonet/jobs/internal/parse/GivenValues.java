package io.nonet.jobs.internal.parse;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.jobs.internal.input.ValuesFile;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.jobs.internal.values.SecretValues;
import io.nonet.observe.Redaction;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * Collects the values that the user gave for a job, such as variables and secrets, so that they can be redacted from all output.
 * {@link SecretValues} has the rule for what stays visible.
 */
public final class GivenValues {
    /** {@code DispatchPayloadSizeLimit} in {@code nomad/job_endpoint.go} of Nomad 1.6.3. */
    private static final int LARGEST_PAYLOAD = 16 << 10;

    /** A job file is immutable, so it has no room for this. */
    private static final Map<JobFile, Known> KNOWN = new WeakHashMap<>();

    /** @param stamps the times and sizes of the files that were read for it */
    private record Known(List<Long> stamps, Redaction redaction) {}

    private GivenValues() {}

    /** A text without the values that were given for the job. */
    public static String hide(JobFile file, String text) {
        return redaction(file).apply(text);
    }

    /**
     * All texts to hide.
     *
     * @throws JobFileException if a file of variables or the registry login cannot be read
     */
    public static List<String> toHide(JobFile file) {
        JobNeeds needs = file.needs();
        SecretValues values = new SecretValues(file.hcl())
                .addValues(file.variables().values())
                .addValues(GivenValues.environment(file).values())
                .addValues(given(needs, needs.consulKeys()))
                .addValues(needs.dispatch().meta().values());
        file.variableFiles().forEach(path -> values.addVariableFile(new ValuesFile(JobFileException::new).text(path)));
        needs.nomadVariables().values().forEach(items -> values.addValues(given(needs, items)));
        needs.vault().secrets().values().forEach(secret -> values.addPasswords(secret.values()));
        needs.dispatch().payload().ifPresent(path -> values.addValues(payload(path)));
        JobNeeds.Registry registry = needs.registry();
        values.addValues(registry.proxy().stream().toList());
        values.addValues(registry.mirror().filter(address -> address.contains("@")).stream()
                .toList());
        registry.login()
                .ifPresent(login -> values.addPasswords(DockerLogin.read(login).passwords()));
        return Stream.concat(values.texts().stream(), JobSource.of(file).reading().secrets().get().stream())
                .toList();
    }

    /** Returns its text; none if it cannot be read, or is more than Nomad takes. The dispatch says so. */
    private static List<String> payload(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= LARGEST_PAYLOAD
                    ? List.of(new String(Files.readAllBytes(file), UTF_8))
                    : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns the given values, without the placeholders that a job with stand-ins has among its needs. */
    private static List<String> given(JobNeeds needs, Map<String, String> values) {
        return values.values().stream()
                .filter(value -> !needs.standIns() || !value.matches("(?i)" + TemplateValues.PLACEHOLDER + "(=1)?"))
                .toList();
    }

    /** The texts to hide for values that a script has put into Vault. */
    public static List<String> inVault(JobFile file, Collection<String> values) {
        return new SecretValues(file.hcl()).addPasswords(values).texts();
    }

    /** Removes {@link #toHide}. Reads files again only if they have changed. */
    public static synchronized Redaction redaction(JobFile file) {
        List<Long> stamps = Stream.concat(file.variableFiles().stream(), file.needs().registry().login().stream())
                .map(Path::toFile)
                .flatMap(read -> Stream.of(read.lastModified(), read.length()))
                .toList();
        Known known = KNOWN.get(file);
        if (known == null || !known.stamps().equals(stamps)) {
            known = new Known(stamps, Redaction.of(toHide(file)));
            KNOWN.put(file, known);
        }
        return known.redaction();
    }

    /** The variables {@code NOMAD_VAR_…} of this process, which Nomad's command would read. A job without a file gets none. */
    public static Map<String, String> environment(JobFile file) {
        Map<String, String> found = new HashMap<>(System.getenv());
        found.keySet().removeIf(variable -> file.path().isEmpty() || !variable.startsWith("NOMAD_VAR_"));
        return found;
    }
}

package io.nonet.scenarios.workload;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.WorkloadIdentities;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.scenarios.workload.internal.Engines;
import io.nonet.scenarios.workload.internal.Engines.Secret;
import io.nonet.scenarios.workload.internal.JobParts;
import io.nonet.topology.Topology;
import io.nonet.topology.VersionFacts;
import io.nonet.topology.internal.VaultAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the policies that a job's tasks name, and with workload identities their roles.
 *
 * @param texts of the policies that the user gave
 * @param given the secrets that the user gave
 */
record VaultPolicies(Cluster cluster, Engines engines, Map<String, String> texts, Set<Secret> given) {
    /** The first line of a policy to which other jobs may add. */
    private static final String MADE = "# Made by Nonet.";

    /** The job with blocks {@code vault} that this cluster's Nomad gets tokens for. */
    static JobSpec fit(Topology topology, JobSpec spec, Consumer<String> warnings) {
        return spec.with(job -> job.path("TaskGroups")
                .forEach(group -> JobParts.blocks(group, "Tasks").forEach(task -> {
                    if (task.get("Vault") instanceof ObjectNode block) {
                        fit(topology, task, block, warnings);
                    }
                })));
    }

    private static void fit(Topology topology, ObjectNode task, ObjectNode block, Consumer<String> warnings) {
        if (!text(block, "Namespace").isEmpty() || !text(block, "Cluster").matches("|default")) {
            warnings.accept("namespace and cluster in the block vault are left out: they need Enterprise editions.");
            block.remove(List.of("Namespace", "Cluster"));
        }
        if (VaultAccess.usesIdentities(topology)) {
            warnings.accept(
                    "its tasks log in to Vault by workload identities. Nonet's set-up of those was read in the vendors' documents, not run.");
            if (text(block, "Role").isEmpty() && !block.path("Policies").isEmpty()) {
                warnings.accept(VersionFacts.VAULT_NEEDS_IDENTITIES.about(JobParts.scheduler(topology))
                        + " Here its tasks get a role with those policies.");
                block.put("Role", "nonet-" + Integer.toHexString(policies(block).hashCode()));
            }
            return;
        }
        if (block.path("Policies").isEmpty()) {
            String policy = policies(block).get(0);
            warnings.accept("a block vault has no policies, as for a workload identity. On Nomad "
                    + JobParts.scheduler(topology) + " it gets a token with the policy " + policy + " instead.");
            block.putArray("Policies").add(policy);
        }
        if (task.get("Identities") instanceof ArrayNode identities) {
            identities.removeIf(VaultPolicies::isForVault);
        }
    }

    private static boolean isForVault(JsonNode identity) {
        return text(identity, "Name").startsWith("vault_");
    }

    /** Those that it names, or else one of the name of its role. */
    private static List<String> policies(JsonNode block) {
        return (block.path("Policies").isEmpty() ? Stream.of(role(block)) : JobParts.values(block.path("Policies")))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }

    private static String role(JsonNode block) {
        return text(block, "Role").isEmpty() ? VaultAccess.USUAL_ROLE : text(block, "Role");
    }

    /** Returns what the user's own policies deny to a template. */
    List<String> provide(JobSpec spec) {
        texts.forEach(vault()::putPolicy);
        List<String> denied = new ArrayList<>();
        JobModel.of(spec).tasks().stream()
                .filter(TaskBlock::usesVault)
                .forEach(task ->
                        denied.addAll(provide(spec.json().at(task.origin().pointer()), task.secretReads())));
        return denied;
    }

    private List<String> provide(JsonNode task, List<SecretRead> reads) {
        // Nomad says what is wrong with the others.
        List<String> names = policies(task.path("Vault")).stream()
                .filter(name -> !name.equals("root") && Engines.isPath("policies/" + name))
                .toList();
        List<String> rules = rules(task, reads);
        for (String name : names) {
            String old = vault().policy(name).orElse(MADE);
            boolean hasOnlyDefault = names.equals(List.of("default")) && !texts.containsKey(name);
            if (old.startsWith(MADE) || hasOnlyDefault) {
                vault().putPolicy(
                                name,
                                Stream.concat(Stream.of(old), rules.stream().filter(rule -> !old.contains(rule)))
                                        .collect(Collectors.joining("\n")));
            }
        }
        if (VaultAccess.usesIdentities(cluster.topology())) {
            List<String> audiences = task.path("Identities")
                    .valueStream()
                    .filter(VaultPolicies::isForVault)
                    .flatMap(identity -> JobParts.values(identity.path("Audience")))
                    .toList();
            new WorkloadIdentities(vault()).addToRole(role(task.path("Vault")), names, audiences);
        }
        return names.isEmpty()
                ? List.of()
                : denied(names, reads).stream()
                        .map(path -> "task " + text(task, "Name") + " reads " + path + ", which its policies deny: "
                                + String.join(", ", names))
                        .toList();
    }

    private List<String> rules(JsonNode task, List<SecretRead> reads) {
        Stream<String> ofTemplates = reads.stream()
                .filter(read -> !read.path.startsWith(SecretRead.UNKNOWN))
                .map(read -> rule(path(read).replaceFirst("\\*.*", "*"), capability(read)));
        boolean readsUnseen = reads.isEmpty()
                || reads.stream().anyMatch(SecretRead::isComputed)
                || task.path("Templates").valueStream().anyMatch(template -> !text(template, "SourcePath")
                        .isEmpty());
        return Stream.concat(
                        ofTemplates,
                        given.stream().filter(any -> readsUnseen).map(secret -> rule(secret.path(), "read")))
                .distinct()
                .toList();
    }

    private static String rule(String path, String capability) {
        return "path %s { capabilities = [\"%s\"] }".formatted(TextNode.valueOf(path), capability);
    }

    private static String capability(SecretRead read) {
        return read.lists() ? "list" : read.writes() ? "update" : "read";
    }

    /** The path that a template really asks for. */
    private String path(SecretRead read) {
        if (read.lists()) {
            return engines.find(read.path + "/*")
                    .map(all -> all.version() == 2 ? all.mount() + "/metadata/" + all.name() : all.path())
                    .orElse(read.path + "/*");
        }
        return engines.find(read.path)
                .filter(secret -> !read.path.startsWith(secret.mount() + "/metadata/"))
                .map(Secret::path)
                .orElse(read.path);
    }

    /** Asks Vault with a token of these policies. A policy with a template depends on who asks, so there only the task can tell. */
    private List<String> denied(List<String> names, List<SecretRead> reads) {
        if (names.stream()
                .anyMatch(name -> !name.equals("default")
                        && vault().policy(name).orElse("").contains("{{"))) {
            return List.of();
        }
        String token = vault().write("auth/token/create", Map.of("policies", names, "ttl", "1m"))
                .at("/auth/client_token")
                .asText();
        return reads.stream()
                .filter(read -> read.isCertain && !read.isComputed() && !read.lists() && Engines.isPath(read.path))
                .filter(read -> JobParts.values(
                                vault().write("sys/capabilities", Map.of("token", token, "paths", List.of(path(read))))
                                        .at("/data/capabilities"))
                        .noneMatch(capability(read)::equals))
                .map(this::path)
                .distinct()
                .toList();
    }

    private VaultClient vault() {
        return cluster.vault().client();
    }
}

package io.nonet.scenarios.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.WorkloadIdentities;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.model.VaultBlock;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.jobs.internal.values.Texts;
import io.nonet.jobs.internal.vault.Engines;
import io.nonet.jobs.internal.vault.Engines.Secret;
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
        JobEditor editor = new JobEditor(spec);
        JobModel.of(spec).tasks().forEach(task -> task.vault()
                .ifPresent(block -> fit(topology, editor, task, block, warnings)));
        return editor.spec();
    }

    private static void fit(
            Topology topology, JobEditor editor, TaskBlock task, VaultBlock block, Consumer<String> warnings) {
        ObjectNode json = editor.at(block.origin());
        if (!block.namespace().isEmpty() || !block.cluster().matches("|default")) {
            warnings.accept("namespace and cluster in the block vault are left out: they need Enterprise editions.");
            json.remove(List.of("Namespace", "Cluster"));
        }
        if (VaultAccess.usesIdentities(topology)) {
            warnings.accept(
                    "its tasks log in to Vault by workload identities. Nonet's set-up of those was read in the vendors' documents, not run.");
            if (block.role().isEmpty() && !block.policies().isEmpty()) {
                warnings.accept(VersionFacts.VAULT_NEEDS_IDENTITIES.about(Placement.scheduler(topology))
                        + " Here its tasks get a role with those policies.");
                json.put("Role", "nonet-" + Integer.toHexString(policies(block).hashCode()));
            }
            return;
        }
        if (block.policies().isEmpty()) {
            String policy = policies(block).get(0);
            warnings.accept("a block vault has no policies, as for a workload identity. On Nomad "
                    + Placement.scheduler(topology) + " it gets a token with the policy " + policy + " instead.");
            json.putArray("Policies").add(policy);
        }
        editor.remove(task.identities().stream()
                .filter(TaskBlock.Identity::isForVault)
                .map(TaskBlock.Identity::origin)
                .toList());
    }

    /** Those that it names, or else one of the name of its role. */
    private static List<String> policies(VaultBlock block) {
        return (block.policies().isEmpty() ? Stream.of(role(block)) : block.policies().stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }

    private static String role(VaultBlock block) {
        return block.role().isEmpty() ? VaultAccess.USUAL_ROLE : block.role();
    }

    /** Returns what the user's own policies deny to a template. */
    List<String> provide(JobSpec spec) {
        texts.forEach(vault()::putPolicy);
        List<String> denied = new ArrayList<>();
        JobModel.of(spec).tasks().forEach(task -> task.vault().ifPresent(block -> denied.addAll(provide(task, block))));
        return denied;
    }

    private List<String> provide(TaskBlock task, VaultBlock block) {
        List<SecretRead> reads = task.secretReads();
        // Nomad says what is wrong with the others.
        List<String> names = policies(block).stream()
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
            List<String> audiences = task.identities().stream()
                    .filter(TaskBlock.Identity::isForVault)
                    .flatMap(identity -> identity.audiences().stream())
                    .toList();
            new WorkloadIdentities(vault()).addToRole(role(block), names, audiences);
        }
        return names.isEmpty()
                ? List.of()
                : denied(names, reads).stream()
                        .map(path -> "task " + task.name() + " reads " + path + ", which its policies deny: "
                                + String.join(", ", names))
                        .toList();
    }

    private List<String> rules(TaskBlock task, List<SecretRead> reads) {
        Stream<String> ofTemplates = reads.stream()
                .filter(read -> !read.path.startsWith(SecretRead.UNKNOWN))
                .map(read -> rule(path(read).replaceFirst("\\*.*", "*"), capability(read)));
        boolean readsUnseen = reads.isEmpty()
                || reads.stream().anyMatch(SecretRead::isComputed)
                || task.templates().stream().anyMatch(TemplateBlock::isInFile);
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
                .filter(read -> Texts.in(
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

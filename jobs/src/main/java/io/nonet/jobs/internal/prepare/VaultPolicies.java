package io.nonet.jobs.internal.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.WorkloadIdentities;
import io.nonet.cluster.internal.running.ClusterVault;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.model.VaultBlock;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.jobs.internal.values.Texts;
import io.nonet.jobs.internal.vault.Engines;
import io.nonet.jobs.internal.vault.Engines.Secret;
import io.nonet.jobs.internal.vault.TemplatedPolicy;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.VaultAccess;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the Vault policies that a job's tasks name, and their roles if the cluster uses workload identities.
 *
 * <p>A policy that the user does not give allows what the templates read. If a task has no template that reads from Vault, or one that
 * computes a path, it may also read all given secrets. In the user's policies, the accessor of Nomad's auth method is replaced. Before
 * Nomad 1.10 each task gets a copy with its namespace, job and name filled in. From 1.10 a block with {@code policies} gets a role with
 * those.
 *
 * @param texts of the policies that the user gave
 * @param given the secrets that the user gave
 */
record VaultPolicies(
        Cluster cluster, ClusterVault clusterVault, Engines engines, Map<String, String> texts, Set<Secret> given) {
    /** The first line of a policy to which other jobs may add. */
    private static final String MADE = "# Made by Nonet.";

    /** Stands for an auth method that Vault lacks, so that it skips those paths. */
    private static final String NO_ACCESSOR = "auth_jwt_none";

    /** A policy of the user's with the values of one task in place of its templates. */
    private record Filled(String original, String text) {
        String name() {
            return "nonet-" + original + "-" + Integer.toHexString(text.hashCode());
        }
    }

    /**
     * The job with blocks {@code vault} that this cluster's Nomad gets tokens for.
     *
     * @param texts of the policies that the user gave
     */
    static JobSpec fit(Topology topology, JobSpec spec, Map<String, String> texts, Consumer<String> warnings) {
        JobEditor editor = new JobEditor(spec);
        JobReader.read(spec)
                .tasks()
                .forEach(task -> task.vault().ifPresent(block -> {
                    fit(topology, editor, task, block, warnings);
                    if (!VaultAccess.usesIdentities(topology)) {
                        for (Filled policy : filled(texts, spec, task, block)) {
                            warnings.accept("the policy " + policy.original()
                                    + " depends on a workload identity. On Nomad " + Placement.scheduler(topology)
                                    + " each task gets a copy with its own names filled in.");
                            if (!block.policies().contains(policy.name())) {
                                editor.at(block.origin())
                                        .withArrayProperty("Policies")
                                        .add(policy.name());
                            }
                        }
                    }
                }));
        return editor.spec();
    }

    private static List<Filled> filled(Map<String, String> texts, JobSpec spec, TaskBlock task, VaultBlock block) {
        List<Filled> found = new ArrayList<>();
        new TreeMap<>(texts).forEach((given, text) -> {
            String name = given.toLowerCase(Locale.ROOT);
            String own = new TemplatedPolicy(text).forTask(spec.namespace(), spec.id(), task.name());
            if (policies(block).contains(name) && !own.equals(text)) {
                found.add(new Filled(name, own));
            }
        });
        return found;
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

    /** Returns the policies that the block names, or else one with the name of its role. */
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
        WorkloadIdentities identities = new WorkloadIdentities(vault());
        // Nomad's keyring may have been rotated since the last job.
        if (VaultAccess.usesIdentities(cluster.topology())
                && !identities.trusts(cluster.nomad().agent().signingKeys())) {
            clusterVault.admitNomad();
        }
        String accessor = identities.accessor().orElse(NO_ACCESSOR);
        texts.forEach((name, text) -> vault().putPolicy(name, new TemplatedPolicy(text).withAccessor(accessor)));
        List<String> denied = new ArrayList<>();
        JobReader.read(spec)
                .tasks()
                .forEach(task -> task.vault().ifPresent(block -> denied.addAll(provide(spec, task, block))));
        return denied;
    }

    private List<String> provide(JobSpec spec, TaskBlock task, VaultBlock block) {
        List<Filled> filled = filled(texts, spec, task, block);
        filled.forEach(policy ->
                vault().putPolicy(policy.name(), new TemplatedPolicy(policy.text()).withAccessor(NO_ACCESSOR)));
        List<SecretRead> reads = task.secretReads();
        // Nomad says what is wrong with the others.
        List<String> names = policies(block).stream()
                .filter(name -> !name.equals("root") && Engines.isPath("policies/" + name))
                .filter(name ->
                        filled.stream().noneMatch(policy -> policy.name().equals(name)))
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
        List<String> effective = new ArrayList<>(names);
        filled.forEach(policy -> Collections.replaceAll(effective, policy.original(), policy.name()));
        return names.isEmpty()
                ? List.of()
                : denied(effective, reads).stream()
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

    /** Asks Vault with a token of these policies. A policy that still has a template depends on who asks, so there only the task can tell. */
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

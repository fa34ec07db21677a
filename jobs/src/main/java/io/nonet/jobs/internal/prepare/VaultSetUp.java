package io.nonet.jobs.internal.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiException;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.ClusterVault;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.jobs.internal.values.Texts;
import io.nonet.jobs.internal.vault.Engines;
import io.nonet.jobs.internal.vault.Engines.Secret;
import io.nonet.jobs.internal.vault.JobSecrets;
import io.nonet.junit.Story;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.VaultNeeds;
import io.nonet.topology.config.internal.MachineFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Gives a cluster's Vault the engines and secrets that a job reads. What is there stays, such as that of other jobs.
 *
 * <p>A key-value engine gets version 2 if a template's path has {@code data/} or its text has {@code .Data.data}, and else version 1.
 * Secrets that no template reads get version 2. A {@code secret} block with the provider {@code vault} counts as a template that reads its
 * path once.
 */
final class VaultSetUp {
    private static final Duration SCRIPT_LIMIT = Duration.ofMinutes(2);

    /** Describes an engine that no template has read yet. A later job may need it in another version. */
    private static final String GUESSED = "mounted by Nonet for secrets that no template reads";

    private final Cluster cluster;
    private final Machines machines;
    private final ClusterVault clusterVault;
    private final VaultClient vault;
    private final AdaptedJob job;
    private final VaultNeeds needs;
    private final JobSecrets secrets;
    private final KeptData data;

    private VaultSetUp(Cluster cluster, Machines machines, ClusterVault clusterVault, AdaptedJob job, KeptData data) {
        this.data = data;
        this.cluster = cluster;
        this.machines = machines;
        this.clusterVault = clusterVault;
        this.vault = cluster.vault().client();
        this.job = job;
        this.needs = job.file().needs().vault();
        this.secrets = new JobSecrets(job.spec(), needs.secrets());
    }

    /**
     * Gives Vault the engines, secrets, policies and roles of a job. Returns what was made up.
     *
     * @param fitted the job as it will run
     * @throws JobFileException if a template would wait in vain, or Vault refuses what the user gave
     */
    static List<String> provide(
            Cluster cluster,
            Machines machines,
            ClusterVault clusterVault,
            AdaptedJob job,
            JobSpec fitted,
            KeptData data) {
        try {
            return job.usesVault()
                    ? new VaultSetUp(cluster, machines, clusterVault, job, data).provide(fitted)
                    : List.of();
        } catch (ApiException e) {
            throw e.status() == 400
                    ? new JobFileException(
                            job.file().name() + ": Vault refuses what the job needs: " + e.getMessage(), e)
                    : e;
        }
    }

    private List<String> provide(JobSpec fitted) {
        needs.setUp().ifPresent(this::runOnce);
        Engines engines = mount();
        Map<Secret, ObjectNode> given = secrets.givenIn(engines);
        given.forEach((secret, values) -> data.putGiven(
                "secret " + secret,
                new TreeSet<>(values.properties().stream().map(Object::toString).toList()),
                () -> secret.read(vault).isPresent(),
                () -> change(secret, old -> old.setAll(values))));
        List<String> missing = secrets.missing(engines, secret -> secret.read(vault));
        for (SecretRead read : secrets.reads) {
            engines.find(read).ifPresent(secret -> prepare(read, secret));
        }
        List<String> obstacles =
                new ArrayList<>(Obstacles.ofMissing(secrets.missing(engines, secret -> secret.read(vault))));
        obstacles.addAll(
                new VaultPolicies(cluster, clusterVault, engines, needs.policies(), given.keySet()).provide(fitted));
        if (!obstacles.isEmpty()) {
            throw job.refusal(ObstacleList.ofTexts(obstacles));
        }
        return missing;
    }

    private void prepare(SecretRead read, Secret secret) {
        ObjectNode madeUp = read.placeholders(secret.version());

        if (job.file().needs().standIns()) {
            change(
                    secret,
                    old -> madeUp.isEmpty() && old.isEmpty()
                            ? old.put(TemplateValues.PLACEHOLDER, TemplateValues.PLACEHOLDER)
                            : madeUp.setAll(old));
        }
        if (read.keyValueVersion() == 1 && secret.version() == 2) {
            Notes.add(
                    cluster.timeline(),
                    NoteType.PROVIDED,
                    job.file().name() + ": a template reads " + secret
                            + " by .Data.KEY, but that engine has version 2, which needs .Data.data.KEY.");
        }
    }

    private void change(Secret secret, UnaryOperator<ObjectNode> change) {
        ObjectNode old = secret.read(vault).orElseGet(Json::object);
        ObjectNode values = change.apply(old.deepCopy());
        if (!values.equals(old)) {
            secret.write(vault, values);
        }
    }

    /** Several jobs have the same script. An empty policy marks that it has run, until the reset. */
    private void runOnce(String script) {
        String mark = "nonet-set-up-" + Integer.toHexString(script.hashCode());
        if (vault.policy(mark).isPresent()) {
            return;
        }
        Machine machine = machines.ofVault();
        String folder = "/run/nonet-vault-setup";
        machine.write(List.of(new MachineFile(folder + "/script", script, 0600)));
        String run = "trap 'rm -rf $0' EXIT; umask 077; cd $0 && timeout $1 bash -e script >/dev/null";
        ExecResult result = new Story(cluster.timeline())
                .await(
                        "wait until your script has set Vault up",
                        SCRIPT_LIMIT,
                        () -> machine.exec(
                                SCRIPT_LIMIT.plus(Polling.SOON),
                                List.of("sh", "-c", run, folder, Long.toString(SCRIPT_LIMIT.toSeconds()))));
        Map<String, JsonNode> mounts = vault.mounts();
        Engines engines = new Engines(mounts);
        mounts.keySet()
                .forEach(mount -> engines.find(mount + "/any").ifPresent(any -> hideBelow(mount, any.version(), "")));
        if (!result.succeeded()) {
            throw new JobFileException("--vault-setup: the script "
                    + (result.exitCode() == 124 ? "did not end within 2 min" : result.ending())
                    + "\n  What to do: correct it. It runs in Bash on Vault's node, which has none of your files.");
        }
        vault.putPolicy(mark, "# The script that sets Vault up has run.");
    }

    /** Hides the values that the script has written. */
    private void hideBelow(String mount, int version, String folder) {
        for (String name : vault.list(mount + (version == 2 ? "/metadata/" : "/") + folder)) {
            if (name.endsWith("/")) {
                hideBelow(mount, version, folder + name);
            } else {
                new Secret(mount, version, folder + name)
                        .read(vault)
                        .ifPresent(values -> cluster.timeline()
                                .keepSecret(GivenValues.inVault(
                                        job.file(), Texts.in(values).toList())));
            }
        }
    }

    /** Returns all engines that Vault has then. */
    private Engines mount() {
        Map<String, JsonNode> certain = vault.mounts();
        List<String> guessed = certain.entrySet().stream()
                .filter(engine -> engine.getValue().path("description").asText().equals(GUESSED))
                .map(Map.Entry::getKey)
                .toList();
        guessed.forEach(certain::remove);
        new Engines(certain).addFor(secrets.ofKeyValues()).forEach((mount, version) -> {
            if (version == 2 && guessed.contains(mount)) {
                vault.write("sys/mounts/" + mount + "/tune", Map.of("description", ""));
            } else {
                guessed.stream()
                        .filter(other -> Engines.overlap(mount, other))
                        .forEach(other -> vault.delete("sys/mounts/" + other));
                mount(mount, version, "");
            }
        });
        Engines engines = new Engines(vault.mounts());
        int likely = secrets.ofKeyValues().stream()
                        .anyMatch(read -> !engines.serve(read.path) && read.keyValueVersion() == 1)
                ? 1
                : 2;
        for (String path : needs.secrets().keySet()) {
            if (engines.add(Engines.firstPart(path), likely)) {
                mount(Engines.firstPart(path), likely, likely == 1 ? "" : GUESSED);
            }
            if (engines.find(path).isEmpty()) {
                Notes.add(
                        cluster.timeline(),
                        NoteType.PROVIDED,
                        "The secret " + path + " is left out for job "
                                + job.spec().id() + ": no engine of type key-value has its path.");
            }
        }
        return engines;
    }

    private void mount(String path, int version, String description) {
        vault.write(
                "sys/mounts/" + path,
                Map.of(
                        "type",
                        "kv",
                        "description",
                        description,
                        "options",
                        Map.of("version", Integer.toString(version))));
        // Version 2 refuses all calls for a moment.
        Polling.await("Vault's engine " + path, Polling.SOON)
                .until(() -> new Secret(path, version, "any").read(vault).isEmpty());
    }
}

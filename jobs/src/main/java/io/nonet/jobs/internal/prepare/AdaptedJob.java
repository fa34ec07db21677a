package io.nonet.jobs.internal.prepare;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.template.TemplateData;
import io.nonet.jobs.internal.vault.JobSecrets;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.MeshNeeds;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.scenarios.workload.VaultNeeds;
import java.util.List;
import java.util.stream.Stream;

/**
 * A parsed job, changed so that it can run on a test cluster. CSI volumes become shared host volumes, and tasks become {@linkplain
 * JobNeeds#standIns dummy programs} if the user asks for that. No cluster is needed for that.
 *
 * @param file its needs include what was made up
 * @param unset the variables that have no value, unless the job has stand-ins. It cannot run then; placeholders only let it be read
 * @param model what Nonet has read from the job; its type is not part of the API
 * @param written the job before stand-ins and shared volumes, as the user's own agents would get it
 * @param newerNeeds the settings that were left out, and that its own tasks need; their type is not part of the API
 */
public record AdaptedJob(
        JobFile file,
        JobSpec spec,
        Substitutes substitutes,
        List<String> unset,
        JobModel model,
        JobSpec written,
        List<Obstacle> newerNeeds) {
    public AdaptedJob {
        unset = List.copyOf(unset);
        newerNeeds = List.copyOf(newerNeeds);
    }

    public AdaptedJob(JobFile file, JobSpec spec, Substitutes substitutes, List<String> unset) {
        this(file, spec, substitutes, unset, JobReader.read(spec, file.name(), file.hcl()), spec, List.of());
    }

    AdaptedJob with(JobNeeds needs, JobSpec changed, Substitutes more) {
        return new AdaptedJob(
                file.withNeeds(needs),
                changed,
                substitutes.and(more),
                unset,
                JobReader.read(changed, file.name(), file.hcl()),
                changed,
                newerNeeds);
    }

    /** The keys and variables that its templates wait for, and what a dispatch requires, unless they were given. */
    public List<String> missingData() {
        TemplateData data = model.templateData();
        JobNeeds needs = file.needs();
        return Stream.of(
                        data.keys.keySet().stream()
                                .filter(path -> !needs.consulKeys().containsKey(path))
                                .map(path -> "the Consul key " + path + " (--key)"),
                        missingPrefixes(data).map(prefix -> "a Consul key below " + prefix + " (--key)"),
                        data.variables.keySet().stream()
                                .filter(path -> !needs.nomadVariables().containsKey(path))
                                .map(path -> "the Nomad variable " + path + " (--nomad-variable)"),
                        missingMeta().map(name -> "the meta " + name + " of a dispatch (--meta)"),
                        Stream.of("the payload of a dispatch (--payload)").filter(any -> lacksPayload()))
                .flatMap(some -> some)
                .toList();
    }

    public boolean usesVault() {
        return model.usesVault() || !file.needs().vault().equals(VaultNeeds.NONE);
    }

    public boolean usesConnect() {
        return model.allServices().stream().anyMatch(service -> !service.isInNomad() && service.usesConnect())
                || !file.needs().mesh().equals(MeshNeeds.NONE);
    }

    List<String> missingSecrets(JobSpec job) {
        VaultNeeds given = file.needs().vault();
        return given.setUp().isPresent() ? List.of() : new JobSecrets(job, given.secrets()).missing();
    }

    Stream<String> missingPrefixes(TemplateData data) {
        return data.prefixes.keySet().stream()
                .filter(prefix -> file.needs().consulKeys().keySet().stream().noneMatch(key -> key.startsWith(prefix)));
    }

    Stream<String> missingMeta() {
        return model.parameters().stream()
                .flatMap(parameters -> parameters.requiredMeta().stream())
                .filter(name -> !file.needs().dispatch().meta().containsKey(name));
    }

    boolean lacksPayload() {
        return model.parameters().filter(JobModel.Parameters::requiresPayload).isPresent()
                && file.needs().dispatch().payload().isEmpty();
    }

    /** Nomad's refusal of the job, which may be due to a substitute. */
    JobFileException withWhatWasMadeUp(JobFileException refusal) {
        return substitutes.madeUp().isEmpty()
                ? refusal
                : new JobRefusal(
                        JobRefusal.obstacle(refusal)
                                .followedBy("\nThis is with Nonet's placeholders: "
                                        + String.join("; ", substitutes.madeUp())),
                        refusal);
    }

    /** The refusal of a job for these reasons, whose type is not part of the API. */
    public JobFileException refusal(ObstacleList reasons) {
        return new JobRefusal(Obstacle.listing(file.name() + ": job " + spec.id() + " cannot run:", reasons.all()));
    }
}

package io.nonet.scenarios.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.Machine;
import io.nonet.jobs.internal.edit.NewerSyntax;
import io.nonet.jobs.internal.mistakes.FileMistakes;
import io.nonet.jobs.internal.mistakes.LaterChanges;
import io.nonet.jobs.internal.mistakes.References;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.outline.OwnBuilds;
import io.nonet.jobs.internal.outline.Reading;
import io.nonet.jobs.internal.refusals.Refusals;
import io.nonet.jobs.internal.standin.PlaceholderTexts;
import io.nonet.jobs.internal.standin.StandIns;
import io.nonet.jobs.internal.template.TemplateData;
import io.nonet.jobs.internal.vault.JobSecrets;
import io.nonet.observe.internal.NoteType;
import io.nonet.scenarios.workload.internal.GivenValues;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
        this(file, spec, substitutes, unset, JobModel.of(spec, file.name(), file.hcl()), spec, List.of());
    }

    /**
     * Reads a job.
     *
     * @param parser such as {@code file -> file.parse(cluster)}
     * @throws JobFileException if the file is wrong, or is a template
     */
    public static AdaptedJob of(JobFile file, Function<JobFile, JobSpec> parser) {
        return parse(file, parser, Rewrite.IF_REFUSED).adapted(UnaryOperator.identity());
    }

    /** Reads a job for a cluster of this topology. Unless a version was chosen, newer settings are left out or translated. */
    public static AdaptedJob of(JobFile file, Topology topology, Function<JobFile, JobSpec> parser) {
        boolean isDefault = !JobSource.reading(file).isVersionChosen()
                && topology.nodes(Agent.NOMAD).stream()
                        .allMatch(node -> topology.versions(node).nomad().equals(Versions.DEFAULT.nomad()));
        AdaptedJob job = parse(file, parser, isDefault ? Rewrite.ALWAYS : Rewrite.NEVER);
        LaterChanges later = new LaterChanges(job.spec, job.model).withSettingsOf(isDefault ? file.hcl() : "");
        Substitutes ofVersion = new Substitutes(false, List.of(), later.caveatsOn(topology), later.gapsOn(topology));
        Substitutes ofAccess = Substitutes.ofGaps(NoteType.ACCESS_ADDED, new AddedAccess(job, topology).gaps());
        job = job.with(file.needs(), job.spec, ofVersion.and(ofAccess));
        UnaryOperator<AdaptedJob> keptInside = own -> EngineSubstitutes.of(own, topology);
        return topology.like().isEmpty()
                ? job.adapted(keptInside)
                : NeutralSubstitutes.ofDrivers(
                        NeutralSubstitutes.ofVariables(job, topology).adapted(keptInside), topology);
    }

    /** When a file with newer syntax is rewritten. */
    private enum Rewrite {
        NEVER,
        IF_REFUSED,
        ALWAYS
    }

    /** @param keptInside replaces what the job's own tasks would use outside the cluster */
    private AdaptedJob adapted(UnaryOperator<AdaptedJob> keptInside) {
        AdaptedJob read = runnable().withoutCsi();
        AdaptedJob job = file.needs().standIns() ? read.withStandIns() : keptInside.apply(read.withOwnBuilds());
        return new AdaptedJob(
                job.file,
                job.spec,
                job.substitutes.changing(text -> GivenValues.hide(file, text)),
                job.unset,
                job.model,
                spec,
                new ObstacleList(newerNeeds)
                        .changing(text -> GivenValues.hide(file, text))
                        .all());
    }

    /** Fills in what Nomad misses, until it parses the file or misses something else. */
    private static AdaptedJob parse(JobFile file, Function<JobFile, JobSpec> parser, Rewrite rewrite) {
        List<NewerSyntax.Use> newer = new ArrayList<>();
        List<String> unset = new ArrayList<>();
        List<String> madeUp = new ArrayList<>();
        List<String> notChecked = new ArrayList<>();
        String hcl = file.hcl();
        // The same with its newer settings.
        String whole = hcl;
        Reading reading = JobSource.reading(file);
        while (true) {
            JobSpec spec;
            try {
                spec = parser.apply(JobSource.withReading(JobSource.withText(file, hcl), reading));
            } catch (JobFileException e) {
                String error = e.reasonWithValues();
                String older =
                        rewrite != Rewrite.NEVER && NewerJob.mayExplain(error) ? rewritten(file, hcl, newer) : hcl;
                if (!older.equals(hcl)) {
                    hcl = older;
                    continue;
                }
                if (!reading.isHcl1() && isInHcl1(hcl, error)) {
                    reading = reading.asHcl1();
                    madeUp.add(PlaceholderTexts.HCL1);
                    continue;
                }
                List<String> more = VariablePlaceholders.unsetIn(error).stream()
                        .filter(name -> !unset.contains(name))
                        .toList();
                String filled = VariablePlaceholders.fill(hcl, more);
                whole = VariablePlaceholders.fill(whole, more);
                if (file.needs().standIns()) {
                    for (String path : JobFolder.missingIn(error)) {
                        madeUp.add(PlaceholderTexts.file(path));
                        notChecked.add(
                                "the file " + path + ", which is a placeholder. Without it Nomad cannot parse the job");
                        filled = withMadeUpFile(filled, path);
                        whole = withMadeUpFile(whole, path);
                    }
                }
                if (filled.equals(hcl)) {
                    // Nomad's advice to use its old parser would only hide the error.
                    Obstacle reason = e.obstacle().changing(text -> text.replaceFirst(".*-hcl1.*\\n", ""));
                    throw new JobFileException(
                            unset.isEmpty()
                                    ? reason
                                    : reason.followedBy("\nThis is with placeholders. "
                                            + Obstacles.ofUnset(unset).text()),
                            e);
                }
                unset.addAll(more);
                hcl = filled;
                continue;
            }
            String older = rewrite == Rewrite.ALWAYS ? rewritten(file, hcl, newer) : hcl;
            if (older.equals(hcl)) {
                JobSpec original = newer.isEmpty() || reading.isHcl1() || reading.isOldVersion()
                        ? spec
                        : NewerJob.withLeftOutValues(JobSource.withText(file, whole), unset, parser);
                notChecked.addAll(checkReferences(new AdaptedJob(file, original, Substitutes.NONE, unset)));
                List<String> gaps = new ArrayList<>();
                for (GroupBlock.Volume volume : NewerJob.contendedVolumes(original, file)) {
                    gaps.add(
                            volume.origin()
                                    .locate(
                                            "a canary or a second instance may find no place: volume " + volume.name()
                                                    + " admits one writer, which Nonet's static host volumes do not enforce. Change its access_mode, or run one copy."));
                    if (!newer.isEmpty()) {
                        newer.add(NewerJob.singleWriter(volume));
                    }
                }
                JobSpec fitted = rewrite == Rewrite.ALWAYS
                        ? NewerJob.withoutNewerNeeds(spec, JobModel.of(spec, file.name(), file.hcl()), newer::add)
                        : spec;
                List<Obstacle> needs = NewerJob.needs(file.name(), newer);
                return new AdaptedJob(
                        file,
                        fitted,
                        new Substitutes(false, madeUp, notChecked)
                                .and(NewerJob.substitutes(newer, needs))
                                .and(Substitutes.ofGaps(NoteType.SETTING_LEFT_OUT, gaps)),
                        unset,
                        JobModel.of(fitted, file.name(), file.hcl()),
                        fitted,
                        needs);
            }
            hcl = older;
        }
    }

    private static String withMadeUpFile(String hcl, String path) {
        return hcl.replaceAll("\\bfile\\(\\s*\"(?:\\./)?" + Pattern.quote(path) + "\"\\s*\\)", "\"# placeholder\"");
    }

    /** Refuses a job with a name that leads nowhere. Returns the caveats about those that may do no harm. */
    private static List<String> checkReferences(AdaptedJob job) {
        if (!job.unset.isEmpty()
                && job.file.hcl().matches("(?s).*\\bdynamic\\s+\"?(network|port|secret|volume)\\b.*")) {
            return List.of("the names of its ports and secrets, which may depend on a variable without a value");
        }
        References references = new References(job.spec, job.file.hcl());
        if (!references.mistakes().isEmpty() && !JobSource.reading(job.file).isOldVersion()) {
            throw job.refusal(new ObstacleList(references.mistakes())).without(GivenValues.redaction(job.file));
        }
        return references.caveats();
    }

    private static String rewritten(JobFile file, String hcl, List<NewerSyntax.Use> uses) {
        NewerSyntax syntax = new NewerSyntax(hcl);
        if (!syntax.mistakes.isEmpty()) {
            throw new JobFileException(
                    syntax.mistakes.stream().map(one -> file.name() + ":" + one).collect(Collectors.joining("\n")));
        }
        uses.addAll(syntax.uses);
        return syntax.rewritten();
    }

    /** Nomad says if its old parser takes a file. That also takes a text with a wrong expression, by not evaluating it. */
    private static boolean isInHcl1(String hcl, String error) {
        return error.contains("-hcl1")
                && !error.matches("(?is).*(function|undefined -?var).*")
                && !hcl.matches("(?s).*\\$\\{(var\\.|local\\.|\\w+\\().*");
    }

    /** {@code nomad job inspect} also prints a job that was stopped. No cluster has a region whose name is no DNS label. Nomad forces no launch of a schedule that is off, or waits for a dispatch. */
    private AdaptedJob runnable() {
        String region = model.region();
        boolean keepsRegion = region.matches("([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?");
        JobEditor editor = new JobEditor(spec);
        ObjectNode job = editor.at(model.origin());
        List<String> madeUp = new ArrayList<>();
        job.remove("Stop");
        if (!keepsRegion) {
            madeUp.add("the cluster's region in place of " + region);
            job.remove("Region");
        }
        if (model.periodic()
                .filter(schedule -> model.parameters().isPresent() || !schedule.isEnabled())
                .isPresent()) {
            madeUp.add("one launch in place of the schedule");
            job.remove("Periodic");
        }
        return with(
                file.needs(),
                editor.spec(),
                Substitutes.of(madeUp)
                        .and(Substitutes.ofGaps(
                                NoteType.NOT_RENDERED,
                                TemplateSigns.doubt(model).stream().toList())));
    }

    private AdaptedJob withoutCsi() {
        JobEditor editor = new JobEditor(spec);
        JobNeeds needs = file.needs();
        List<String> madeUp = new ArrayList<>();
        for (GroupBlock group : model.groups()) {
            for (GroupBlock.Volume volume : group.volumes()) {
                if (volume.isCsi()) {
                    madeUp.add("a folder that all clients share, in place of the CSI volume " + volume.source());
                    editor.at(volume.origin())
                            .put("Type", "host")
                            .remove(List.of("AccessMode", "AttachmentMode", "MountOptions"));
                    for (String name : group.namesOf(volume)) {
                        needs = needs.sharing().containsKey(name)
                                ? needs
                                : needs.withSharing(name, JobNeeds.Sharing.SHARED);
                    }
                }
            }
        }
        List<String> notChecked = madeUp.isEmpty()
                ? List.of()
                : List.of("the CSI plugin was not tested: how it attaches, detaches and locks volumes");
        return with(needs, editor.spec(), new Substitutes(false, madeUp, notChecked));
    }

    private AdaptedJob withOwnBuilds() {
        if (JobSource.reading(file).builds().equals(OwnBuilds.NONE)) {
            return this;
        }
        Replacements replacements = new Replacements(file, spec);
        JobSpec changed = replacements.apply();
        return with(file.needs(), changed, Substitutes.of(replacements.changes));
    }

    private AdaptedJob withStandIns() {
        List<Obstacle> mistakes = new FileMistakes(spec, model, false).inDrivers();
        if (!mistakes.isEmpty()) {
            throw refusal(new ObstacleList(mistakes)).without(GivenValues.redaction(file));
        }
        StandIns standIns =
                new StandIns(spec, text -> !unset.isEmpty() && VariablePlaceholders.mayHaveMade(text, file.hcl()));
        AdaptedJob job = new AdaptedJob(file, standIns.spec, substitutes, List.of());
        List<String> madeUp =
                new ArrayList<>(unset.stream().map(PlaceholderTexts::variable).toList());
        madeUp.addAll(missingData());
        madeUp.addAll(standIns.changes);
        TemplateData data = job.model.templateData();
        JobNeeds given = file.needs();
        // Templates may parse these values, and this is JSON and YAML.
        missingPrefixes(data).forEach(prefix -> data.keys.put(data.prefixes.get(prefix), "{}"));
        // What the user gave replaces the placeholders.
        JobNeeds needs = given.withConsulKeys(data.keys)
                .withConsulKeys(given.consulKeys())
                .withNomadVariables(data.variables)
                .withNomadVariables(given.nomadVariables());
        JobSpec dispatchable = job.withOptionalDispatch(
                new JobSecrets(standIns.spec, given.vault().secrets())
                        .withMadeUpAnswers(given.vault().setUp().isPresent(), madeUp::add));
        madeUp.addAll(missingSecrets(dispatchable));
        return job.with(
                needs,
                dispatchable,
                new Substitutes(
                        true,
                        madeUp,
                        List.of("the application and the settings of its driver: stand-ins replace its tasks")));
    }

    private JobSpec withOptionalDispatch(JobSpec changed) {
        JobModel now = JobModel.of(changed);
        JobEditor editor = new JobEditor(changed);
        now.parameters().ifPresent(parameters -> {
            ObjectNode block = editor.at(parameters.origin());
            Stream.concat(parameters.requiredMeta().stream(), parameters.optionalMeta().stream())
                    .forEach(block.putNull("MetaRequired").putArray("MetaOptional")::add);
            missingMeta()
                    .forEach(name ->
                            editor.at(now.origin()).withObjectProperty("Meta").put(name, TemplateData.PLACEHOLDER));
            if (lacksPayload()) {
                block.put("Payload", "optional");
            }
        });
        return editor.spec();
    }

    AdaptedJob with(JobNeeds needs, JobSpec changed, Substitutes more) {
        return new AdaptedJob(
                file.withNeeds(needs),
                changed,
                substitutes.and(more),
                unset,
                JobModel.of(changed, file.name(), file.hcl()),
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

    /**
     * Checks that each {@linkplain JobFile#withArtifact file that it was given} replaces an artifact of one of these jobs.
     *
     * @throws JobFileException if not, since the tasks would silently run another build
     */
    public void requireArtifactsUsed(List<AdaptedJob> together) {
        OwnArtifacts.requireAllUsed(this, together);
    }

    public boolean usesVault() {
        return model.usesVault() || !file.needs().vault().equals(VaultNeeds.NONE);
    }

    public boolean usesConnect() {
        return model.allServices().stream().anyMatch(service -> !service.isInNomad() && service.usesConnect())
                || !file.needs().mesh().equals(MeshNeeds.NONE);
    }

    /** What keeps its templates from being rendered with a new Vault. If there is a set-up script, only the cluster can tell. */
    public List<String> obstaclesInNewVault() {
        return substitutes.standIns() ? List.of() : Obstacles.ofMissing(missingSecrets(spec));
    }

    private List<String> missingSecrets(JobSpec job) {
        VaultNeeds given = file.needs().vault();
        return given.setUp().isPresent() ? List.of() : new JobSecrets(job, given.secrets()).missing();
    }

    private Stream<String> missingPrefixes(TemplateData data) {
        return data.prefixes.keySet().stream()
                .filter(prefix -> file.needs().consulKeys().keySet().stream().noneMatch(key -> key.startsWith(prefix)));
    }

    private Stream<String> missingMeta() {
        return model.parameters().stream()
                .flatMap(parameters -> parameters.requiredMeta().stream())
                .filter(name -> !file.needs().dispatch().meta().containsKey(name));
    }

    private boolean lacksPayload() {
        return model.parameters().filter(JobModel.Parameters::requiresPayload).isPresent()
                && file.needs().dispatch().payload().isEmpty();
    }

    /** Returns its substitutes, and the host volumes that one client of this topology would have for it. */
    public Substitutes substitutesOn(Topology topology) {
        return substitutes.and(VolumeLayout.expected(topology, this).changing(text -> GivenValues.hide(file, text)));
    }

    /**
     * What the agents of this topology would refuse of it, each with its line and the agents' setting. Empty unless the topology is like the
     * user's cluster. Stand-ins do not change it. The type of the elements is not part of the API.
     */
    public List<Obstacle> refusals(Topology topology) {
        if (topology.like().isEmpty() || !unset.isEmpty()) {
            return List.of();
        }
        return new Refusals(
                        topology,
                        written,
                        JobModel.of(written, file.name(), file.hcl()),
                        file.needs().sharing().keySet())
                .all().stream()
                        .map(refusal -> refusal.changing(text -> GivenValues.hide(file, text)))
                        .toList();
    }

    /**
     * All that keeps it from running on a cluster of this topology, each with a remedy. Its placement is not among that. The type of the
     * result is not part of the API.
     */
    public ObstacleList obstacles(Topology topology) {
        List<Obstacle> refusals = refusals(topology);
        if (!refusals.isEmpty()) {
            return new ObstacleList(refusals);
        }
        List<Obstacle> found = new ArrayList<>(Obstacles.of(this, topology));
        try {
            var _ = PlannedJob.fitToVersion(topology, this, warning -> {});
        } catch (JobFileException e) {
            found.add(e.obstacle());
        }
        return new ObstacleList(found);
    }

    /**
     * Returns why the job is invalid in the form in which a cluster of this topology would get it. Empty also if that has the wrong
     * version, which is an obstacle.
     */
    public Optional<String> invalidity(Machine machine, Topology topology) {
        return errors(machine, topology).map(AdaptedJob::eachInALine);
    }

    /**
     * Refuses an invalid job as a cluster of this topology would, but needs none.
     *
     * @param machine any that has the topology's version of Nomad
     * @throws JobFileException with Nomad's words
     */
    public void requireValid(Machine machine, Topology topology) {
        errors(machine, topology).ifPresent(errors -> {
            JobFileException refusal = new JobFileException(file.name() + ": " + errors);
            throw withWhatWasMadeUp(new NeededVersion(file.name(), topology).explain(refusal, ""));
        });
    }

    private Optional<String> errors(Machine machine, Topology topology) {
        JobSpec fitted;
        try {
            fitted = PlannedJob.fitToVersion(topology, this, warning -> {});
        } catch (JobFileException e) {
            return Optional.empty();
        }
        boolean isConfigured = topology.like().isPresent()
                || topology.configuration().stream().anyMatch(own -> own.agent() == Agent.NOMAD);
        return JobValidation.errors(machine, fitted, isConfigured);
    }

    /** Nomad nests its lists of errors. The group and the task of such a list stay in the line of its first error. */
    private static String eachInALine(String errors) {
        return Stream.of(errors.replaceAll("\\d+ errors? occurred:\\s*\\* ", "").split("(?m)^\\s*\\* ", -1))
                .map(error -> error.replaceAll("\\s+", " ").strip())
                .collect(Collectors.joining("\n"));
    }

    /** Nomad's refusal of the job, which may be due to a substitute. */
    JobFileException withWhatWasMadeUp(JobFileException refusal) {
        return substitutes.madeUp().isEmpty()
                ? refusal
                : new JobFileException(
                        refusal.obstacle()
                                .followedBy("\nThis is with Nonet's placeholders: "
                                        + String.join("; ", substitutes.madeUp())),
                        refusal);
    }

    /** The refusal of a job for these reasons, whose type is not part of the API. */
    public JobFileException refusal(ObstacleList reasons) {
        return new JobFileException(
                Obstacle.listing(file.name() + ": job " + spec.id() + " cannot run:", reasons.all()));
    }
}

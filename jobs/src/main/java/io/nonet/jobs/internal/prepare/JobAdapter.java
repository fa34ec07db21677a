package io.nonet.jobs.internal.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.edit.NewerSyntax;
import io.nonet.jobs.internal.mistakes.FileMistakes;
import io.nonet.jobs.internal.mistakes.LaterChanges;
import io.nonet.jobs.internal.mistakes.References;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.outline.OwnBuilds;
import io.nonet.jobs.internal.outline.Reading;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobFolder;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.parse.NeededVersion;
import io.nonet.jobs.internal.parse.TemplateSigns;
import io.nonet.jobs.internal.parse.VariablePlaceholders;
import io.nonet.jobs.internal.standin.PlaceholderTexts;
import io.nonet.jobs.internal.standin.StandIns;
import io.nonet.jobs.internal.template.TemplateData;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.jobs.internal.vault.JobSecrets;
import io.nonet.observe.internal.NoteType;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses a job file, and changes what would keep the job from running on one of Nonet's clusters. */
public final class JobAdapter {
    private JobAdapter() {}

    /**
     * Reads a job.
     *
     * @param parser such as {@code file -> file.parse(cluster)}
     * @throws JobFileException if the file is wrong, or is a template
     */
    public static AdaptedJob of(JobFile file, Function<JobFile, JobSpec> parser) {
        return JobAdapter.adapted(parse(file, parser, Rewrite.IF_REFUSED), UnaryOperator.identity());
    }

    /** Reads a job for a cluster of this topology. Unless a version was chosen, newer settings are left out or translated. */
    public static AdaptedJob of(JobFile file, Topology topology, Function<JobFile, JobSpec> parser) {
        boolean isDefault = !JobSource.of(file).reading().isVersionChosen()
                && topology.nodes(Agent.NOMAD).stream()
                        .allMatch(node -> topology.versions(node).nomad().equals(Versions.DEFAULT.nomad()));
        AdaptedJob job = parse(file, parser, isDefault ? Rewrite.ALWAYS : Rewrite.NEVER);
        LaterChanges later = new LaterChanges(job.spec(), job.model()).withSettingsOf(isDefault ? file.hcl() : "");
        Substitutes ofVersion = new Substitutes(false, List.of(), later.caveatsOn(topology), later.gapsOn(topology));
        Substitutes ofAccess = SubstituteNotes.ofGaps(NoteType.ACCESS_ADDED, new AddedAccess(job, topology).gaps());
        job = job.with(file.needs(), job.spec(), ofVersion.and(ofAccess));
        UnaryOperator<AdaptedJob> keptInside = own -> EngineSubstitutes.of(own, topology);
        return topology.like().isEmpty()
                ? JobAdapter.adapted(job, keptInside)
                : NeutralSubstitutes.ofDrivers(
                        JobAdapter.adapted(NeutralSubstitutes.ofVariables(job, topology), keptInside), topology);
    }

    /** When a file with newer syntax is rewritten. */
    private enum Rewrite {
        NEVER,
        IF_REFUSED,
        ALWAYS
    }

    /** @param keptInside replaces what the job's own tasks would use outside the cluster */
    private static AdaptedJob adapted(AdaptedJob adapted, UnaryOperator<AdaptedJob> keptInside) {
        AdaptedJob read = JobAdapter.withoutCsi(runnable(adapted));
        AdaptedJob job = adapted.file().needs().standIns()
                ? JobAdapter.withStandIns(read)
                : keptInside.apply(JobAdapter.withOwnBuilds(read));
        return new AdaptedJob(
                job.file(),
                job.spec(),
                SubstituteNotes.changing(job.substitutes(), text -> GivenValues.hide(adapted.file(), text)),
                job.unset(),
                job.model(),
                adapted.spec(),
                new ObstacleList(adapted.newerNeeds())
                        .changing(text -> GivenValues.hide(adapted.file(), text))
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
        Reading reading = JobSource.of(file).reading();
        while (true) {
            JobSpec spec;
            try {
                spec = parser.apply(
                        JobSource.of(JobSource.of(file).withText(hcl)).withReading(reading));
            } catch (JobFileException e) {
                String error = JobRefusal.reasonWithValues(e);
                String older =
                        rewrite != Rewrite.NEVER && NeededVersion.mayExplain(error) ? rewritten(file, hcl, newer) : hcl;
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
                    Obstacle reason = JobRefusal.obstacle(e).changing(text -> text.replaceFirst(".*-hcl1.*\\n", ""));
                    throw new JobRefusal(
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
                        : NewerJob.withLeftOutValues(JobSource.of(file).withText(whole), unset, parser);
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
                        ? NewerJob.withoutNewerNeeds(spec, JobReader.read(spec, file.name(), file.hcl()), newer::add)
                        : spec;
                List<Obstacle> needs = NewerJob.needs(file.name(), newer);
                return new AdaptedJob(
                        file,
                        fitted,
                        new Substitutes(false, madeUp, notChecked)
                                .and(NewerJob.substitutes(newer, needs))
                                .and(SubstituteNotes.ofGaps(NoteType.SETTING_LEFT_OUT, gaps)),
                        unset,
                        JobReader.read(fitted, file.name(), file.hcl()),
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
        if (!job.unset().isEmpty()
                && job.file().hcl().matches("(?s).*\\bdynamic\\s+\"?(network|port|secret|volume)\\b.*")) {
            return List.of("the names of its ports and secrets, which may depend on a variable without a value");
        }
        References references = new References(job.spec(), job.file().hcl());
        if (!references.mistakes().isEmpty()
                && !JobSource.of(job.file()).reading().isOldVersion()) {
            throw JobRefusal.without(
                    job.refusal(new ObstacleList(references.mistakes())), GivenValues.redaction(job.file()));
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
    private static AdaptedJob runnable(AdaptedJob adapted) {
        String region = adapted.model().region();
        boolean keepsRegion = region.matches("([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?");
        JobEditor editor = new JobEditor(adapted.spec());
        ObjectNode job = editor.at(adapted.model().origin());
        List<String> madeUp = new ArrayList<>();
        job.remove("Stop");
        if (!keepsRegion) {
            madeUp.add("the cluster's region in place of " + region);
            job.remove("Region");
        }
        if (adapted.model()
                .periodic()
                .filter(schedule -> adapted.model().parameters().isPresent() || !schedule.isEnabled())
                .isPresent()) {
            madeUp.add("one launch in place of the schedule");
            job.remove("Periodic");
        }
        return adapted.with(
                adapted.file().needs(),
                editor.spec(),
                SubstituteNotes.of(madeUp)
                        .and(SubstituteNotes.ofGaps(
                                NoteType.NOT_RENDERED,
                                TemplateSigns.doubt(adapted.model()).stream().toList())));
    }

    private static AdaptedJob withoutCsi(AdaptedJob adapted) {
        JobEditor editor = new JobEditor(adapted.spec());
        JobNeeds needs = adapted.file().needs();
        List<String> madeUp = new ArrayList<>();
        for (GroupBlock group : adapted.model().groups()) {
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
        return adapted.with(needs, editor.spec(), new Substitutes(false, madeUp, notChecked));
    }

    private static AdaptedJob withOwnBuilds(AdaptedJob adapted) {
        if (JobSource.of(adapted.file()).builds().equals(OwnBuilds.NONE)) {
            return adapted;
        }
        Replacements replacements = new Replacements(adapted.file(), adapted.spec());
        JobSpec changed = replacements.apply();
        return adapted.with(adapted.file().needs(), changed, SubstituteNotes.of(replacements.changes));
    }

    private static AdaptedJob withStandIns(AdaptedJob adapted) {
        List<Obstacle> mistakes = new FileMistakes(adapted.spec(), adapted.model(), false).inDrivers();
        if (!mistakes.isEmpty()) {
            throw JobRefusal.without(
                    adapted.refusal(new ObstacleList(mistakes)), GivenValues.redaction(adapted.file()));
        }
        StandIns standIns = new StandIns(
                adapted.spec(),
                text -> !adapted.unset().isEmpty()
                        && VariablePlaceholders.mayHaveMade(text, adapted.file().hcl()));
        AdaptedJob job = new AdaptedJob(adapted.file(), standIns.spec, adapted.substitutes(), List.of());
        List<String> madeUp = new ArrayList<>(
                adapted.unset().stream().map(PlaceholderTexts::variable).toList());
        madeUp.addAll(adapted.missingData());
        madeUp.addAll(standIns.changes);
        TemplateData data = job.model().templateData();
        JobNeeds given = adapted.file().needs();
        // Templates may parse these values, and this is JSON and YAML.
        adapted.missingPrefixes(data).forEach(prefix -> data.keys.put(data.prefixes.get(prefix), "{}"));
        // What the user gave replaces the placeholders.
        JobNeeds needs = given.withConsulKeys(data.keys)
                .withConsulKeys(given.consulKeys())
                .withNomadVariables(data.variables)
                .withNomadVariables(given.nomadVariables());
        JobSpec dispatchable = JobAdapter.withOptionalDispatch(
                job,
                new JobSecrets(standIns.spec, given.vault().secrets())
                        .withMadeUpAnswers(given.vault().setUp().isPresent(), madeUp::add));
        madeUp.addAll(adapted.missingSecrets(dispatchable));
        return job.with(
                needs,
                dispatchable,
                new Substitutes(
                        true,
                        madeUp,
                        List.of("the application and the settings of its driver: stand-ins replace its tasks")));
    }

    private static JobSpec withOptionalDispatch(AdaptedJob adapted, JobSpec changed) {
        JobModel now = JobReader.read(changed);
        JobEditor editor = new JobEditor(changed);
        now.parameters().ifPresent(parameters -> {
            ObjectNode block = editor.at(parameters.origin());
            Stream.concat(parameters.requiredMeta().stream(), parameters.optionalMeta().stream())
                    .forEach(block.putNull("MetaRequired").putArray("MetaOptional")::add);
            adapted.missingMeta()
                    .forEach(name ->
                            editor.at(now.origin()).withObjectProperty("Meta").put(name, TemplateValues.PLACEHOLDER));
            if (adapted.lacksPayload()) {
                block.put("Payload", "optional");
            }
        });
        return editor.spec();
    }
}

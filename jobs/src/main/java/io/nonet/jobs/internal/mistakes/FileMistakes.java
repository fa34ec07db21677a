package io.nonet.jobs.internal.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.GoTemplate;
import io.nonet.jobs.internal.template.TemplateSyntax;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the mistakes in a job file that Nomad's validation accepts, but that keep the job from ever starting.
 *
 * <p>These are a mistyped driver, network mode, mount type, logging driver or URL scheme, a wrong option of a driver, an unknown port label
 * or signal, a file whose destination is a folder, a relative path in a container, and the syntax, functions and {@code env} lines of
 * templates. For Podman, and for a Nomad that is newer than Nonet knows, only mistyped names count.
 */
public final class FileMistakes {
    private final JsonNode json;
    private final JobModel job;
    private final boolean knowsAllNames;

    /** @param knowsAllNames false if the job may be for a newer Nomad than Nonet knows; then only slips of known names count */
    public FileMistakes(JobSpec spec, JobModel job, boolean knowsAllNames) {
        this.json = spec.json();
        this.job = job;
        this.knowsAllNames = knowsAllNames;
    }

    /** All of a job on a cluster of this topology. */
    public static List<Obstacle> of(JobSpec spec, JobModel job, Topology topology) {
        boolean areKnown = topology.allVersions().stream()
                .allMatch(versions -> new VersionRange(">= " + versions.nomad().replaceFirst("[-+].*", ""))
                        .contains(VersionFacts.newestRead(Agent.NOMAD)));
        return Stream.concat(
                        new FileMistakes(spec, job, areKnown).all().stream(),
                        new LaterChanges(spec, job).mistakesOn(topology).stream())
                .toList();
    }

    /** The options in a task's {@code config} that its driver is not known to have. */
    public static List<String> unknownOptions(TaskBlock task) {
        DriverOptions options = DriverOptions.of(task.driver());
        return task.settings().get().names().stream()
                .filter(name -> options.isComplete() && !options.types().containsKey(name))
                .toList();
    }

    List<Obstacle> all() {
        List<Obstacle> found = new ArrayList<>(inDrivers());
        for (GroupBlock group : job.groups()) {
            found.addAll(new PortLabels(group).inServices());
            group.tasks().stream()
                    .filter(task -> task.settings().get().hasEmptyImage())
                    .forEach(task -> found.add(Obstacle.at(
                            task.origin(), "task " + task.name() + " has an empty image, or one with an empty part")));
            found.addAll(ClientNames.signalsIn(group, json));
            for (TemplateBlock template : group.templates()) {
                inText(template.content().get())
                        .ifPresent(mistake -> found.add(Obstacle.at(
                                template.origin(), "the template for " + template.destination() + " " + mistake)));
            }
        }
        return found;
    }

    /** Returns the mistakes in the drivers of tasks, in their settings and in their files, which stand-ins replace. */
    public List<Obstacle> inDrivers() {
        List<Obstacle> found = new ArrayList<>();
        for (GroupBlock group : job.groups()) {
            PortLabels ports = new PortLabels(group);
            found.addAll(ClientNames.othersIn(group, json));
            for (TaskBlock task : group.tasks()) {
                found.addAll(Destinations.mistakesIn(task, json));
                String driver = "the driver \"" + VisibleText.of(task.driver()) + "\" of task " + task.name() + " ";
                if (Typos.meant(task.driver(), DriverOptions.DRIVERS).isPresent()
                        || !task.driver().matches("[\\w.-]*")) {
                    found.add(Obstacle.at(
                            task.origin(),
                            driver + "does not exist" + Typos.suggestion(task.driver(), DriverOptions.DRIVERS)));
                }
                Origin block = task.settings().get().origin();
                JsonNode config = json.at(block.pointer());
                Stream.concat(
                                DriverOptions.of(task.driver()).mistakesIn(config, knowsAllNames).stream(),
                                ports.in(task).stream())
                        .forEach(mistake -> found.add(Obstacle.at(block, driver + mistake)));
            }
        }
        job.proxies().stream()
                .filter(ProxyBlock::runsInDocker)
                .forEach(proxy -> proxy.ownProgram()
                        .ifPresent(task -> DriverOptions.of("docker")
                                .mistakesInPart(json.at(task.pointer()).path("Config"), knowsAllNames)
                                .forEach(mistake -> found.add(
                                        Obstacle.at(task, "the driver of task " + proxy.taskName() + " " + mistake)))));
        return found;
    }

    private Optional<String> inText(GoTemplate template) {
        TemplateSyntax syntax = template.syntax();
        return syntax.error()
                .or(template::wrongVariable)
                .or(() -> syntax.unknownFunctions().stream()
                        .filter(name -> !name.equals(TemplateValues.PLACEHOLDER))
                        .filter(name -> knowsAllNames
                                || Typos.meant(name, TemplateSyntax.FUNCTIONS).isPresent())
                        .findFirst()
                        .map(name -> "calls the function " + name + ", which does not exist"
                                + Typos.suggestion(name, TemplateSyntax.FUNCTIONS)));
    }
}

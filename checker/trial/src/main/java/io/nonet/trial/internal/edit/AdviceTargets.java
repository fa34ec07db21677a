package io.nonet.trial.internal.edit;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.jobs.internal.edit.Statement;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the blocks of a job file to which a suggested change (advice, written as HCL) refers.
 *
 * <p>Advice names a service or a template as Nomad does, where the file may compute the name or have none. So these are found in the parsed
 * job, which knows their lines.
 */
final class AdviceTargets {
    /** A block may have any number of these, and they have no names. */
    private static final Set<String> REPEATED = Set.of("spread", "constraint", "affinity", "volume_mount", "mount");

    private final JobSpec spec;
    private final JobModel job;
    private final UnaryOperator<String> withoutSecrets;

    /** @param text may have changes since it was parsed, but no other groups, tasks, services or templates */
    AdviceTargets(JobSpec spec, String text, UnaryOperator<String> withoutSecrets) {
        this.spec = spec;
        this.job = JobReader.read(spec, "", text);
        this.withoutSecrets = withoutSecrets;
    }

    /** Whether an attribute of advice only tells which block is meant. */
    static boolean isKey(Statement block, Statement attribute) {
        return Set.of("service.name", "template.destination", "check.name", "check.type")
                .contains(block.name + "." + attribute.name);
    }

    /**
     * The blocks to merge this one into; none if there is nothing to do. Empty if it is to be added.
     *
     * @throws NotEditableException if the file does not spell them out
     */
    Optional<List<Statement>> in(Statement parent, Statement wanted) {
        return switch (wanted.name) {
            case "job" -> Optional.of(List.of(job(parent)));
            case "group", "task" -> Optional.of(List.of(labelled(parent, wanted)));
            case "service" -> Optional.of(services(parent, wanted));
            case "template" -> Optional.of(templates(parent, wanted));
            case "check" -> checks(parent, wanted);
            default -> REPEATED.contains(wanted.name) ? repeated(parent, wanted) : single(parent, wanted);
        };
    }

    static Statement job(Statement file) {
        return file.named("job").stream()
                .filter(Statement::isBlock)
                .findFirst()
                .orElseThrow(() -> new NotEditableException("The file has no block job."));
    }

    private Statement labelled(Statement parent, Statement wanted) {
        List<Statement> all = parent.named(wanted.name);
        List<Statement> found = all.stream()
                .filter(one -> one.isBlock() && !one.isDynamic() && isCalled(one.label(), wanted.label()))
                .toList();
        if (found.size() == 1) {
            return found.get(0);
        }
        // Nomad puts a task that is outside a group into one of its name.
        if (wanted.name.equals("group")
                && parent.named("task").stream().anyMatch(task -> task.label().equals(wanted.label()))) {
            if (wanted.body.stream().allMatch(one -> one.name.equals("task"))) {
                return parent;
            }
            throw new NotEditableException("The task " + wanted.label() + " has no block group around it.");
        }
        all.forEach(AdviceTargets::requireWrittenOut);
        throw new NotEditableException("The file has no block " + wanted.name + " \"" + wanted.label() + "\".");
    }

    private List<Statement> services(Statement parent, Statement wanted) {
        String name = wanted.unquoted("name");
        List<ServiceBlock> found = group(parent).stream()
                .flatMap(group -> group.allServices().stream())
                .filter(service -> isCalled(service.name(), name))
                .filter(service -> !parent.name.equals("task") || service.task().equals(Optional.of(parent.label())))
                .toList();
        requireOneName(found.stream().map(ServiceBlock::name), "service", name);
        return found.stream()
                .map(service -> at(parent, "service", service.origin()))
                .toList();
    }

    private List<Statement> templates(Statement task, Statement wanted) {
        String destination = wanted.unquoted("destination");
        var found = group(task).stream()
                .flatMap(group -> group.tasks().stream())
                .filter(own -> own.name().equals(task.label()))
                .flatMap(own -> own.templates().stream())
                .filter(template -> isCalled(template.destination(), destination))
                .toList();
        requireOneName(found.stream().map(template -> template.destination()), "template", destination);
        return found.stream()
                .map(template -> at(task, "template", template.origin()))
                .toList();
    }

    private static void requireOneName(Stream<String> names, String kind, String name) {
        if (names.distinct().count() != 1) {
            throw new NotEditableException("Nonet cannot tell which block " + kind + " is " + name + ".");
        }
    }

    /** A check with a {@code timeout} is complete, and for a service without one of its type. Any other changes those of its type. */
    private Optional<List<Statement>> checks(Statement service, Statement wanted) {
        String type = wanted.unquoted("type");
        List<CheckBlock> parsed = job.allServices().stream()
                .filter(own -> own.origin().line() == service.line())
                .flatMap(own -> own.checks().stream())
                .filter(check -> type.isEmpty() || check.type().equals(type))
                .toList();
        if (wanted.attribute("timeout").isPresent()) {
            boolean hasOne = !parsed.isEmpty()
                    || service.named("check").stream()
                            .anyMatch(check -> check.unquoted("type").equals(type));
            return hasOne ? Optional.of(List.of()) : Optional.empty();
        }
        String name = wanted.unquoted("name");
        String interval = wanted.unquoted("interval");
        return Optional.of(parsed.stream()
                .filter(check -> name.isEmpty() || isCalled(check.name(), name))
                // Advice only ever shortens an interval.
                .filter(check -> !interval.matches("\\d{1,9}s")
                        || check.interval().compareTo(Duration.parse("PT" + interval)) > 0)
                .map(check -> at(service, "check", check.origin()))
                .toList());
    }

    private static Optional<List<Statement>> repeated(Statement parent, Statement wanted) {
        if (parent.named(wanted.name).stream().anyMatch(one -> hasAll(one, wanted))) {
            return Optional.of(List.of());
        }
        // The mount of the same volume moves.
        String key = wanted.name.equals("volume_mount") ? "volume" : "source";
        List<Statement> same = parent.named(wanted.name).stream()
                .filter(one ->
                        !wanted.unquoted(key).isEmpty() && one.unquoted(key).equals(wanted.unquoted(key)))
                .toList();
        same.forEach(AdviceTargets::requireWrittenOut);
        return Optional.of(same).filter(some -> some.size() == 1);
    }

    private static Optional<List<Statement>> single(Statement parent, Statement wanted) {
        List<Statement> found = parent.named(wanted.name).stream()
                .filter(one -> wanted.label().isEmpty() || one.label().equals(wanted.label()))
                .toList();
        found.forEach(AdviceTargets::requireWrittenOut);
        if (found.size() > 1) {
            throw new NotEditableException(
                    "The block in line " + parent.line() + " has several blocks " + wanted.name + ".");
        }
        // Advice makes up the name of a volume, and takes that of a port from the file.
        if (wanted.name.equals("volume") && !found.stream().allMatch(one -> hasAll(one, wanted))) {
            throw new NotEditableException("Another " + wanted.name + " has that name, in line "
                    + found.get(0).line() + ".");
        }
        return Optional.of(found).filter(some -> !some.isEmpty());
    }

    private static boolean hasAll(Statement block, Statement wanted) {
        return wanted.body.stream().allMatch(one -> block.unquoted(one.name).equals(wanted.unquoted(one.name)));
    }

    private static Statement at(Statement parent, String kind, Origin origin) {
        Statement found = parent.inwards()
                .filter(one -> one.kind().equals(kind) && one.line() == origin.line())
                .findFirst()
                .orElseThrow(() -> new NotEditableException(
                        "The " + kind + " is not written out in the block in line " + parent.line() + "."));
        found.outwards().forEach(AdviceTargets::requireWrittenOut);
        return found;
    }

    /** A change in a {@code dynamic} block would be one of all the blocks that it makes. */
    static void requireWrittenOut(Statement block) {
        if (block.isDynamic() || !block.isBlock()) {
            throw new NotEditableException("The " + block.kind() + " comes from "
                    + (block.isDynamic() ? "a dynamic block" : "an expression") + " in line " + block.line() + ".");
        }
    }

    /** Whether Nomad has computed the wanted value for an attribute of a group's {@code update} or {@code migrate}. */
    boolean hasValue(Statement parent, Statement wantedBlock, String attribute) {
        if (!Set.of("update", "migrate").contains(wantedBlock.name)) {
            return false;
        }
        String field = "/" + jsonName(wantedBlock.name) + "/" + jsonName(attribute);
        JsonNode json = spec.json();
        return Stream.concat(group(parent).map(group -> group.origin().pointer()).stream(), Stream.of(""))
                .map(pointer -> json.at(pointer + field))
                .filter(value -> !value.isMissingNode() && !value.isNull())
                .findFirst()
                .filter(value -> value.asText().equals(wantedBlock.unquoted(attribute)))
                .isPresent();
    }

    private static String jsonName(String name) {
        return Stream.of(name.split("_", -1))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .reduce("", String::concat);
    }

    private Optional<GroupBlock> group(Statement block) {
        return block.outwards()
                .filter(one -> one.name.matches("group|task"))
                .reduce((inner, outer) -> outer)
                .flatMap(one -> job.groups().stream()
                        .filter(group -> group.name().equals(one.label()))
                        .findFirst());
    }

    /** Advice has no value that the user gave with {@code --var}. */
    private boolean isCalled(String name, String inAdvice) {
        return name.equals(inAdvice) || withoutSecrets.apply(name).equals(inAdvice);
    }
}

package io.nonet.jobs.internal.model;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A reason why a job cannot run on the test cluster, such as a missing volume or an invalid setting, or a list of such reasons.
 *
 * @param text the whole message
 * @param statement what is wrong, without the line or the heading that the text has before it
 * @param blocks those that it is about
 * @param neededNomad a version of Nomad that removes it
 * @param template the language of a file that is a template, and no job yet
 * @param parts the reasons that it lists; empty if it is a single one
 */
public record Obstacle(
        String text,
        String statement,
        List<Origin> blocks,
        Optional<String> neededNomad,
        Optional<TemplateLanguage> template,
        List<Obstacle> parts) {
    /** The heading of the errors of Nomad's validation. Users' entries of {@code accept} quote it. */
    public static final String INVALID = "Nomad calls the job invalid: ";

    public Obstacle {
        blocks = blocks.stream().filter(block -> block.line() > 0).toList();
        parts = List.copyOf(parts);
    }

    /** One of which only the message is known. */
    public static Obstacle of(String text) {
        return ofParts(text, List.of());
    }

    public static Obstacle ofTemplate(String text, TemplateLanguage language) {
        return new Obstacle(text, text, List.of(), Optional.empty(), Optional.of(language), List.of());
    }

    /** Makes an obstacle of the errors of Nomad's validation, each in a line. */
    public static Obstacle ofInvalidJob(String errors) {
        return ofParts(
                INVALID + errors,
                errors.lines().map(error -> of(error).prefixed(INVALID)).toList());
    }

    /** A list with each reason in a line of its own. */
    public static Obstacle listing(String heading, List<Obstacle> reasons) {
        return ofParts(
                heading + reasons.stream().map(reason -> "\n  - " + reason.text).collect(Collectors.joining()),
                reasons);
    }

    /** A list whose text tells all parts at once. */
    public static Obstacle ofParts(String text, List<Obstacle> parts) {
        return new Obstacle(
                text,
                text,
                parts.stream().flatMap(part -> part.blocks.stream()).toList(),
                parts.stream().flatMap(part -> part.neededNomad.stream()).findFirst(),
                Optional.empty(),
                parts);
    }

    public Obstacle about(List<Origin> others) {
        return new Obstacle(text, statement, others, neededNomad, template, parts);
    }

    public Obstacle needing(Optional<String> nomad) {
        return new Obstacle(text, statement, blocks, nomad, template, parts);
    }

    public Obstacle prefixed(String heading) {
        return new Obstacle(heading + text, statement, blocks, neededNomad, template, parts);
    }

    public Obstacle followedBy(String more) {
        return new Obstacle(text + more, statement + more, blocks, neededNomad, template, parts);
    }

    /** Returns a copy with each text changed, such as to hide secrets. */
    public Obstacle changing(UnaryOperator<String> change) {
        return new Obstacle(
                change.apply(text),
                change.apply(statement),
                blocks,
                neededNomad,
                template,
                parts.stream().map(part -> part.changing(change)).toList());
    }

    @Override
    public String toString() {
        return text;
    }

    /** A reason in this block why its job cannot run. */
    public static Obstacle at(Origin origin, String statement) {
        return Obstacle.of(statement).prefixed(origin.locate("")).about(List.of(origin));
    }
}

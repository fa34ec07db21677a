package io.nonet.trial.internal.edit;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.jobs.internal.edit.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Merges lines of advice, such as <code>group "web" { count = 2 }</code>, into a job file in HCL.
 *
 * <p>An attribute gets its new value, and what is missing is added. Groups, tasks, services and templates are only looked for. All other
 * lines stay as they are, but for the spaces before a comment that is aligned with one in a changed line.
 */
public final class AdviceEditor {
    /** Advice adds to these lists, and replaces all other values. */
    private static final Set<String> GROWING = Set.of("args", "volumes", "ports");

    /** Nomad takes what these blocks lack from the block of the same name in the group or job around them. */
    private static final Set<String> INHERITED = Set.of("update", "migrate", "reschedule", "restart");

    /** Ends the merge of lines that give one attribute two values. */
    private static final int MOST_EDITS = 100;

    private final JobSpec spec;
    private final UnaryOperator<String> withoutSecrets;

    /**
     * An editor for one file.
     *
     * @param spec what Nomad has made of it
     * @param withoutSecrets turns a name in the job into the one that advice has for it
     */
    public AdviceEditor(JobSpec spec, UnaryOperator<String> withoutSecrets) {
        this.spec = spec;
        this.withoutSecrets = withoutSecrets;
    }

    /**
     * The text with all of this advice; the same text if it has that already.
     *
     * @param text the file's, or a result of this method
     * @param lines blocks {@code group}, or a block {@code job}
     * @throws NotEditableException if a part of it cannot be written, such as a value that comes from a variable
     */
    public String merge(String text, String lines) {
        Statement advice = Statement.file(lines);
        if (advice.body.stream().anyMatch(one -> !one.isBlock() || !one.name.matches("job|group"))) {
            throw new NotEditableException("The lines do not name their job or group.");
        }
        // Each edit moves all that follows it, so the text is read anew.
        String changed = text;
        int edits = 0;
        for (Optional<String> next = edit(changed, advice); next.isPresent(); next = edit(changed, advice)) {
            changed = next.get();
            if (++edits > MOST_EDITS) {
                throw new NotEditableException("The lines contradict each other.");
            }
        }
        if (changed.split("\\[redacted]", -1).length > text.split("\\[redacted]", -1).length) {
            throw new NotEditableException("The lines have [redacted] in place of a value that you gave.");
        }
        return TrailingComments.realign(text, changed);
    }

    /** The text after the first edit that it needs; empty if it needs none. */
    private Optional<String> edit(String text, Statement advice) {
        Statement file = Statement.file(text);
        AdviceTargets meant = new AdviceTargets(spec, text, withoutSecrets);
        return advice.body.stream()
                .flatMap(wanted ->
                        block(meant, wanted.name.equals("job") ? file : AdviceTargets.job(file), wanted).stream())
                .findFirst();
    }

    private static Optional<String> block(AdviceTargets meant, Statement parent, Statement wanted) {
        Optional<List<Statement>> found = meant.in(parent, wanted);
        if (found.isEmpty()) {
            wanted.body.removeIf(one -> !one.isBlock() && inheritsIt(meant, parent, wanted, one));
            return Optional.of(wanted)
                    .filter(any -> !wanted.body.isEmpty())
                    .map(any -> HclEdits.addBlock(parent, wanted));
        }
        return found.get().stream()
                .flatMap(block -> attributes(meant, parent, block, wanted)
                        .or(() -> wanted.body.stream()
                                .filter(Statement::isBlock)
                                .flatMap(inner -> block(meant, block, inner).stream())
                                .findFirst())
                        .stream())
                .findFirst();
    }

    private static Optional<String> attributes(
            AdviceTargets meant, Statement parent, Statement block, Statement wanted) {
        List<Statement> missing = new ArrayList<>();
        for (Statement attribute : wanted.body) {
            if (attribute.isBlock() || AdviceTargets.isKey(wanted, attribute)) {
                continue;
            }
            Statement own = block.attribute(attribute.name).orElse(null);
            if (own == null) {
                if (!inheritsIt(meant, parent, wanted, attribute)) {
                    missing.add(attribute);
                }
            } else if (GROWING.contains(own.name)) {
                if (own.entries().isEmpty()) {
                    throw computed(own);
                }
                List<String> added = new ArrayList<>(HclEdits.entries(attribute));
                // Only the order of arguments matters.
                if (!own.name.equals("args")) {
                    added.removeAll(HclEdits.entries(own));
                }
                if (Collections.indexOfSubList(HclEdits.entries(own), added) < 0) {
                    return Optional.of(HclEdits.append(own, added));
                }
            } else if (!HclEdits.value(own).equals(HclEdits.value(attribute))) {
                if (own.isLiteral()) {
                    return Optional.of(HclEdits.setValue(own, attribute));
                }
                if (!meant.hasValue(parent, wanted, own.name)) {
                    throw computed(own);
                }
            }
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(HclEdits.addAttributes(block, missing));
    }

    /**
     * Whether a variable further out gives an attribute the wanted value.
     *
     * @throws NotEditableException if it gives another: a new line would cut the job off from that variable
     */
    private static boolean inheritsIt(AdviceTargets meant, Statement parent, Statement wanted, Statement attribute) {
        if (!INHERITED.contains(wanted.name)) {
            return false;
        }
        List<Statement> outer = parent.outwards()
                .skip(1)
                .flatMap(around -> around.named(wanted.name).stream())
                .toList();
        outer.forEach(AdviceTargets::requireWrittenOut);
        Optional<Statement> computed = outer.stream()
                .flatMap(block -> block.attribute(attribute.name).stream())
                .findFirst()
                .filter(found -> !found.isLiteral());
        if (computed.isPresent() && !meant.hasValue(parent, wanted, attribute.name)) {
            throw computed(computed.get());
        }
        return computed.isPresent();
    }

    private static NotEditableException computed(Statement attribute) {
        return new NotEditableException("The value of " + attribute.name + " in line " + attribute.line()
                + " comes from a variable or an expression.");
    }
}

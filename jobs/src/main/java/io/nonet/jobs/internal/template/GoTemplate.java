package io.nonet.jobs.internal.template;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The text of a task's template, in Go's language with the functions of consul-template. Of a wrong text it knows what can be read. */
public final class GoTemplate {
    private final String text;
    private final Lexer.Lexed lexed;
    final List<CallSite> sites;
    final Map<String, String> otherFields;
    private final Set<String> environmentNames;

    private final Optional<EnvironmentLines> lines;

    /** Reads another text with the same settings. */
    private final Function<String, GoTemplate> reader;

    private GoTemplate(
            String text,
            Lexer.Lexed lexed,
            TemplateWalk walk,
            Optional<EnvironmentLines> lines,
            Function<String, GoTemplate> reader) {
        this.text = text;
        this.lexed = lexed;
        this.lines = lines;
        this.reader = reader;
        this.sites = walk.calls;
        this.otherFields = walk.otherFields;
        this.environmentNames = walk.environmentNames;
    }

    /**
     * Reads any text.
     *
     * @param left the delimiter; empty for the usual one
     * @param isEnvironment whether it sets the task's variables
     * @param environment the task's variables, as far as they are known
     */
    public static GoTemplate read(
            String text, String left, String right, boolean isEnvironment, Map<String, String> environment) {
        Lexer.Lexed lexed = Lexer.read(text, left.isEmpty() ? "{{" : left, right.isEmpty() ? "}}" : right);
        Optional<EnvironmentLines> lines =
                isEnvironment ? Optional.of(new EnvironmentLines(text, lexed)) : Optional.empty();
        TemplateWalk walk = new TemplateWalk(
                lexed.actions(),
                action -> lines.filter(some -> some.mayBeginVariable(action)).isPresent(),
                environment);
        return new GoTemplate(text, lexed, walk, lines, other -> read(other, left, right, isEnvironment, environment));
    }

    /**
     * Returns a copy in which each placeholder that would be a line without a name gets one, if the template sets the task's variables.
     *
     * @param isMadeUp whether the start of a line of the text, up to an equals sign, comes from a placeholder in the job file
     */
    public GoTemplate withNamedPlaceholders(Predicate<String> isMadeUp) {
        return lines.map(some -> reader.apply(some.withNamedPlaceholders(isMadeUp)))
                .orElse(this);
    }

    public String text() {
        return text;
    }

    public TemplateSyntax syntax() {
        return new TemplateSyntax(text, lexed);
    }

    /** If it sets the task's variables: the first line of it that Nomad is certain to refuse, in words. */
    public Optional<String> wrongVariable() {
        return lines.flatMap(EnvironmentLines::refusedRow)
                .map(row -> "has env = true, and row " + row
                        + " of its text lacks an equals sign or a closing quotation mark");
    }

    /** Returns the calls in their order, each after those in its arguments. */
    public List<TemplateCall> calls() {
        return sites.stream().map(CallSite::call).toList();
    }

    public List<SecretRead> secrets() {
        return sites.stream().flatMap(site -> site.secret.stream()).toList();
    }

    /** The names that it asks {@code env} for, such as {@code meta.rack}. */
    public List<String> environmentNames() {
        return List.copyOf(environmentNames);
    }

    /**
     * The text with a plain path for each key and variable that it waits for, in the job's own namespace and datacenter.
     *
     * @param paths a new one at each call, for those that only the running template knows
     */
    public String withFixedPaths(Supplier<String> paths) {
        return replace(
                site -> site.function.matches("key|nomadVar") && !site.path.isEmpty(),
                site -> site.function + " " + TextNode.valueOf(site.isComputed() ? paths.get() : site.path));
    }

    /**
     * The text with made-up answers in place of some calls of Vault.
     *
     * @param replaced gets each of them, but for those in the arguments of another
     */
    public String withMadeUpAnswers(Predicate<SecretRead> which, Consumer<SecretRead> replaced) {
        return replace(site -> site.secret.filter(which).isPresent(), site -> {
            SecretRead read = site.secret.orElseThrow();
            replaced.accept(read);
            return read.madeUpAnswer();
        });
    }

    private String replace(Predicate<CallSite> which, Function<CallSite, String> replacement) {
        List<CallSite> outerFirst = sites.stream()
                .filter(which)
                .sorted(Comparator.comparingInt((CallSite site) -> site.start).thenComparingInt(site -> -site.end))
                .toList();
        StringBuilder changed = new StringBuilder();
        int at = 0;
        for (CallSite site : outerFirst) {
            if (site.start >= at) {
                changed.append(text, at, site.start).append(replacement.apply(site));
                at = site.end;
            }
        }
        return changed.append(text, at, text.length()).toString();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GoTemplate template && text.equals(template.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}

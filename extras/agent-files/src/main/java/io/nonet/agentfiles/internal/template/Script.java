package io.nonet.agentfiles.internal.template;

import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.profiles.internal.AgentText.Line;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Extracts the files that a script would write: from the heredocs and {@code echo} commands of a shell script, even one embedded in another
 * file, and from cloud-init. Not thread-safe.
 */
final class Script {
    private static final Pattern HEREDOC = Pattern.compile("(?<!<)<<[-~]?+\\s*+\\\\?[\"']?([A-Za-z_][\\w-]*+)");
    private static final Pattern ECHO =
            Pattern.compile("^(?:sudo\\s++)?echo\\s++(?:-e\\s++)?([\"']|(?=\\$\\{?\\w++}?\\s++>))");
    private static final Pattern TARGET =
            Pattern.compile("(?:(>>?)|\\btee\\s++(-a\\s++|--append\\s++)?)\\s*+(?!/dev/|&)([^\\s<>|;]++)");
    private static final Pattern NAMED_TARGET =
            Pattern.compile("[\\s-]*+(?:path|dest|destination|filename)\\s*+[:=]\\s*+(\\S++).*");
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?:(?:export|local|readonly|declare)\\s++(?:-\\w\\s++)?)?([A-Za-z_]\\w*+)=(\"[^\"]*+\"|'[^']*+'|\\S*+)(.*)");
    private static final Pattern BEGINNING =
            Pattern.compile("\\s*+(\\{.*|\"?[\\w.-]++\"?\\s*+(\\{|\"[^\"]*+\"\\s*+\\{|=\\s|=\"|=true|=false).*)");
    /** The programs that make up the text of a file, or fetch it. */
    private static final Pattern MAKER = Pattern.compile(
            "(?<![\\w./-])(sed|perl|g?awk|jq|yq|printf|echo|cat(?=.*(>>|tee\\s++-a))|grep|tr|patch|ed|hcledit"
                    + "|crudini|python[\\d.]*+|ruby|curl|wget|aws|gsutil|consul-template|gomplate)\\s");
    /** A task of Ansible that no playbook leads to. */
    private static final Pattern MODULE =
            Pattern.compile("(?:- )?(?:\\w++\\.\\w++\\.)?(lineinfile|blockinfile|replace|ini_file|assemble):.*");

    private static final int LONGEST_LINE = 4000;

    /**
     * A file that a script writes.
     *
     * @param machine counts the times that a script has written one path again, as for the next machine
     */
    record Written(String path, int machine, List<Line> lines) {}

    private final List<Line> lines;
    private final Scope scope;
    private final ShellWords words;
    private final String file;
    private final List<UnsupportedEdit> edits;
    private final ShellConditions conditions;
    private final List<Written> files = new ArrayList<>();
    private final Map<String, Written> ofMachine = new HashMap<>();
    private int machine;

    private Script(String file, List<Line> lines, Scope scope, ShellWords words, List<UnsupportedEdit> edits) {
        this.file = file;
        this.edits = edits;
        this.lines = lines;
        this.scope = scope;
        this.words = words;
        this.conditions = new ShellConditions(scope);
    }

    /**
     * Returns the files that may be an agent's, with the script's variables filled in.
     *
     * @param edits gets what else the script writes
     */
    static List<Written> files(
            String file, List<Line> lines, Scope scope, ShellWords words, List<UnsupportedEdit> edits) {
        Script script = new Script(file, lines, scope, words, edits);
        for (int at = 0; at < lines.size() && scope.allows(1); at++) {
            at = script.read(at);
        }
        return script.files;
    }

    /** Returns the last line that it has used. */
    private int read(int at) {
        String whole = lines.get(at).text().strip();
        if (whole.startsWith("#") || whole.length() > LONGEST_LINE) {
            return at;
        }
        String line = conditions.read(whole);
        Matcher heredoc = HEREDOC.matcher(line);
        Matcher echo = ECHO.matcher(line);
        if (heredoc.find()) {
            Pattern marker = Pattern.compile("\\s*+" + heredoc.group(1) + "[\"'),\\s]*+");
            int end = IntStream.range(at + 1, lines.size())
                    .filter(i -> marker.matcher(lines.get(i).text()).matches())
                    .findFirst()
                    .orElse(at + 1);
            return take(lines.subList(at + 1, end), line, at, end) ? end : at;
        }
        if (line.matches("(- )?(content|inline):\\s*+\\|[-+\\d]*+")) {
            int depth = lines.get(at).text().indexOf(line.replaceFirst("^- ", ""));
            int end = IntStream.range(at + 1, lines.size())
                    .filter(i -> !lines.get(i).text().isBlank() && indent(i) <= depth)
                    .findFirst()
                    .orElse(lines.size());
            return take(lines.subList(at + 1, end), "", at, end - 1) ? end - 1 : at;
        }
        if (echo.find()) {
            return echo(at, line.substring(echo.end()), echo.group(1));
        }
        if (!conditions.isSkipped()) {
            assign(line, lines.get(at));
            return command(at, line);
        }
        return at;
    }

    /** A script that only copies a file, or fills in its placeholders, leaves it as it is found. */
    private int command(int first, String line) {
        StringBuilder whole = new StringBuilder(line);
        int last = first;
        Matcher module = MODULE.matcher(line);
        while (last + 1 < lines.size()
                && last - first < 100
                && (lines.get(last).text().endsWith("\\")
                        || (module.matches() && indent(last + 1) > indent(first) + 1))) {
            whole.append(' ').append(lines.get(++last).text().strip());
        }
        String command = whole.toString().replace("\\ ", " ");
        Matcher tool = MAKER.matcher(ShellWords.withoutSubstitutions(command));
        String place = file + ":" + lines.get(first).number();
        if (module.matches()) {
            List<String> all = ShellEdits.words(command.replaceAll("[{}]", " "));
            IntStream.range(1, all.size())
                    .filter(i -> all.get(i - 1).matches("(path|dest):?"))
                    .limit(1)
                    .forEach(i -> edits.add(new UnsupportedEdit(place, module.group(1), all.get(i))));
            return first;
        }
        boolean onlyFillsIn = words.learn(command, text -> ShellWords.expand(text, scope));
        while (tool.find()) {
            if (!tool.group(1).equals("sed") || !onlyFillsIn) {
                ShellEdits.targets(ShellWords.expand(command, scope))
                        .forEach(target -> edits.add(new UnsupportedEdit(place, tool.group(1), target)));
            }
        }
        return last;
    }

    private int indent(int at) {
        return lines.get(at).text().length()
                - lines.get(at).text().stripLeading().length();
    }

    private int echo(int first, String rest, String quote) {
        Pattern closing = Pattern.compile("(?<!\\\\)" + quote + "(?=\\s*+(>|\\||$))");
        List<Line> body = new ArrayList<>();
        for (int at = first; at < lines.size() && scope.allows(1); at++) {
            String text = at == first ? rest : lines.get(at).text();
            Matcher end = closing.matcher(text);
            boolean ends = end.find();
            body.add(lines.get(at).with((ends ? text.substring(0, end.start()) : text).replace("\\\"", "\"")));
            if (ends) {
                String command = text.substring(end.end());
                return TARGET.matcher(command).find() && take(body, command, first, at) ? at : first;
            }
        }
        return first;
    }

    private void assign(String line, Line source) {
        Matcher assignment = ASSIGNMENT.matcher(line);
        if (assignment.matches()) {
            String name = assignment.group(1);
            String written = assignment.group(2);
            String value = written.startsWith("'") ? written : ShellWords.expand(written, scope);
            boolean isKnown = conditions.unknown().isEmpty()
                    && source.conditions().isEmpty()
                    && !MissingValue.isIn(value)
                    && !value.matches(".*(`|\\$\\().*")
                    && assignment.group(3).matches("\\s*+([#;].*)?");
            scope.assign(name, Values.text(isKnown ? value.replaceAll("^[\"']|[\"']$", "") : MissingValue.of(name)));
        }
    }

    /** Returns whether the text is a file of settings, and not a script that may have some. */
    private boolean take(List<Line> body, String command, int first, int last) {
        Matcher target = TARGET.matcher(command);
        boolean isRedirected = target.find();
        String path = ShellWords.expand(
                        isRedirected
                                ? target.group(3)
                                : namedTarget(first, last).orElse(""),
                        scope)
                .replaceAll("[\"']", "");
        String text = Line.join(body);
        boolean isSettings = body.stream()
                .map(Line::text)
                .filter(line -> !line.strip().matches("(#|//).*|"))
                .findFirst()
                .filter(line -> BEGINNING.matcher(line).matches() || path.matches(".*\\.(hcl|json)"))
                .isPresent();
        if (!isSettings
                || !(path.matches(".*\\.(hcl|json)")
                        || (AgentText.hasAgentsKeys(text)
                                && !HEREDOC.matcher(text).find()))) {
            return false;
        }
        boolean appends = isRedirected && (">>".equals(target.group(1)) || target.group(2) != null);
        List<Line> filled = words.fill(body, scope);
        if (appends
                && !conditions.isSkipped()
                && MissingValue.isAllOf(Line.join(filled).strip())) {
            edits.add(new UnsupportedEdit(
                    file + ":" + lines.get(first).number(), Line.join(filled).strip(), path));
        } else if (!conditions.isSkipped()) {
            write(path, appends, filled);
        }
        return true;
    }

    /** The path beside the content, in the same entry of YAML or block of Terraform. */
    private Optional<String> namedTarget(int first, int last) {
        int depth = lines.get(first).text().replaceFirst("^([\\s-]*+).*", "$1").length();
        int start = first;
        while (start > 0 && (indent(start) >= depth || lines.get(start).text().isBlank()) && first - start < 10) {
            start--;
        }
        IntStream after = IntStream.range(last + 1, lines.size())
                .limit(10)
                .takeWhile(i -> indent(i) >= depth || lines.get(i).text().isBlank());
        return IntStream.concat(IntStream.range(start, first), after)
                .mapToObj(i -> NAMED_TARGET.matcher(lines.get(i).text()))
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .findFirst();
    }

    private void write(String path, boolean appends, List<Line> body) {
        Set<String> unknown = conditions.unknown();
        Written earlier = ofMachine.get(path);
        // Of two branches, both stay open.
        if (earlier != null && !appends && unknown.isEmpty()) {
            machine++;
            ofMachine.clear();
        }
        Written written = ofMachine.computeIfAbsent(path, any -> {
            files.add(new Written(path, machine, new ArrayList<>()));
            return files.getLast();
        });
        written.lines().addAll(Line.under(body, unknown));
    }
}

package io.nonet.jobs.internal.render;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.jobs.internal.model.TemplateLanguage;
import io.nonet.support.internal.ShellWord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A shell command that renders the job template at {@code $NONET_FILE}, and prints the job file. It fails for a variable without a value.
 *
 * <p>It uses only what the tools of both GNU and BSD have. Files of values start at its working folder, and later ones win.
 *
 * <p>Levant, nomad-pack and envsubst have no strict mode, so their commands first look for each name among the values. In a pack, the
 * fields within a variable are not checked. envsubst gets the names that begin with a capital letter, except those of Nomad and those that
 * the job sets itself. Terraform's console runs on an excerpt of the module, so it needs no providers and reads no state.
 *
 * @param placeholders the names of the variables whose values are made up
 * @param lines each is a whole command
 */
public record Recipe(Program program, List<String> placeholders, List<String> lines) {
    /** Begins a line that names placeholders whose values are not in the command. */
    public static final String MORE_PLACEHOLDERS = "# and placeholders for ";

    private static final String TEMPORARY = "tmp=$(mktemp -d); trap 'rm -rf \"$tmp\"' EXIT";
    private static final String PACK = "nomad-pack render";
    private static final String SAVE = "printf %s \"$placeholders\" >\"$tmp/values.json\"";
    private static final String OR_FAIL = " || { echo \"No value for $name\" >&2; exit 1; }; done";

    public Recipe {
        placeholders = List.copyOf(placeholders);
        lines = List.copyOf(lines);
    }

    public String command() {
        return String.join("\n", lines) + "\n";
    }

    /** Whether the text of such a command has values of its own, which were made up unless the user has filled them in. */
    public static boolean hasPlaceholders(String command) {
        return command.lines()
                .anyMatch(line -> line.startsWith(MORE_PLACEHOLDERS)
                        || line.matches("placeholders=.*(\":|=).*|\\[ -n .* export .*|nomad-pack .*--var=.*"));
    }

    /** Whether a text is such a command. Wherever that has a word with a file of values, more such words may follow. */
    public static boolean isOne(String command) {
        return command.matches("(?s)(?:#[^\n]*+\n)*+set -e\n(?:placeholders=|pack=\\$\\(dirname -- ).*");
    }

    /** A command of one line that prints the job of a template, with a placeholder for each value. */
    public static String advice(
            TemplateLanguage language, String file, String template, Map<String, String> environment) {
        ObjectNode gaps = MissingVariables.of(language, template);
        return switch (language) {
            case GO -> "gomplate --file " + quoted(file);
            case PACK -> pack(template, gaps, List.of()).inOneLine(file);
            case LEVANT -> levant(template, gaps, List.of(), List.of()).inOneLine(file);
            case JINJA ->
                (Program.ANSIBLE.isIn(environment) ? ansible(gaps, List.of()) : jinja(gaps, List.of())).inOneLine(file);
            case TERRAFORM -> terraform(Program.terraform(environment), gaps).inOneLine(file) + " | sed '1d;$d'";
            case ENVSUBST -> envsubst(template, gaps, List.of()).inOneLine(file);
        };
    }

    private String inOneLine(String file) {
        return "(export NONET_FILE=" + quoted(file) + "; " + String.join("; ", lines) + ")";
    }

    /** Makes the command for a template that no module calls. The console runs in an empty folder, so it needs no providers and reads no state. */
    public static Recipe terraform(Program program, ObjectNode gaps) {
        return of(
                program,
                gaps,
                List.of(
                        "placeholders=" + hcl(gaps),
                        TEMPORARY + "; cp -- \"$NONET_FILE\" \"$tmp/job\"; cd \"$tmp\"",
                        "printf 'templatefile(\"job\", %s)\\n' \"$placeholders\" | CHECKPOINT_DISABLE=1 "
                                + program.command + " console -no-color"));
    }

    /** Makes the command for a template whose call is in the module at {@code $NONET_MODULE}. */
    public static Recipe terraformCall(Program program, ObjectNode gaps) {
        return of(
                program,
                gaps,
                List.of(
                        "placeholders=" + hcl(gaps),
                        "cd \"$NONET_MODULE\"; CHECKPOINT_DISABLE=1 " + program.command
                                + " console -no-color -var \"placeholders=$placeholders\" <job"));
    }

    /** Runs the checks of {@link #levantCheck} first, if any are given. */
    public static Recipe levant(String template, ObjectNode gaps, List<String> files, List<String> checks) {
        ObjectNode environment = MissingVariables.ofEnvironment(template);
        List<String> lines = new ArrayList<>(List.of("placeholders=" + quoted(gaps.toString())));
        environment
                .properties()
                .forEach(gap -> lines.add("[ -n \"$" + gap.getKey() + "\" ] || export " + gap.getKey() + "="
                        + quoted(gap.getValue().asText())));
        lines.addAll(checks);
        lines.add(TEMPORARY + "; " + SAVE);
        lines.add("levant render -log-level=error -var-file=\"$tmp/values.json\"" + words("-var-file=", files)
                + " -out=\"$tmp/job\" -- \"$NONET_FILE\"");
        lines.add("if grep -n '<no value>' \"$tmp/job\" >&2; then exit 1; fi; cat \"$tmp/job\"");
        return of(Program.LEVANT, environment.setAll(gaps), lines);
    }

    /**
     * Levant has no strict mode, and a condition or a function hides that a value is missing. So this looks for each name among the values.
     *
     * @param values the text of the files and the placeholders; the names that it lacks today stay optional
     */
    public static List<String> levantCheck(String template, List<String> files, String values) {
        String code = matches("\\[\\[([^\\]\\n]*+)", template)
                .map(action -> action.replaceAll("\"[^\"]*+\"", ""))
                .collect(Collectors.joining(" "));
        return List.of(
                optional(matches("\\.([A-Za-z_]\\w*+)", code), values),
                "for name in $(grep -o '\\[\\[[^]]*' <\"$NONET_FILE\" | sed 's/\"[^\"]*\"//g' | grep -vwE 'or|default' | grep -oE '\\.[A-Za-z_][A-Za-z0-9_]*' | tr -d .);"
                        + " do printf '%s\\n' \"$optional $placeholders\" | grep -qw \"$name\" -" + words("", files)
                        + OR_FAIL,
                "for name in $(grep -oE '\\[\\[-? *env \"[A-Za-z0-9_]+\" *-?]]' <\"$NONET_FILE\" | cut -d '\"' -f 2); do printenv \"$name\" >/dev/null"
                        + OR_FAIL);
    }

    /**
     * Renders the whole pack, and prints one job of it.
     *
     * @param templates the text of the pack's templates
     * @param checks from {@link #packCheck}
     */
    public static Recipe pack(String templates, ObjectNode gaps, List<String> checks) {
        List<String> lines = new ArrayList<>(List.of("pack=$(dirname -- \"$NONET_FILE\")/.."));
        lines.addAll(checks);
        lines.add(TEMPORARY);
        lines.add(
                PACK + (hasFirstSyntax(templates) ? " --parser-v1" : "")
                        + words("--var=", assignments(gaps))
                        + " --to-dir \"$tmp/out\" \"$(cd -- \"$pack\"; pwd)\" >\"$tmp/log\" || { code=$?; cat \"$tmp/log\" >&2; exit $code; }");
        lines.add("cat \"$tmp\"/out/*/\"$(basename -- \"$NONET_FILE\" .tpl)\"");
        return of(Program.NOMAD_PACK, gaps, lines);
    }

    public static boolean isOfPack(String command) {
        return command.contains(PACK);
    }

    /** Such a command with one more file of variables. */
    public static String packWith(String command, String file) {
        return command.replace(PACK, PACK + words("--var-file=", List.of(file)));
    }

    /** Whether a pack has {@code .my.count}, as before nomad-pack 0.1, and not {@code var "count" .}. */
    private static boolean hasFirstSyntax(String templates) {
        return matches("[\\[( ](var|meta) \"", templates).findAny().isEmpty();
    }

    /**
     * nomad-pack prints nothing for an unknown variable. So this looks for each name in the pack's variables.
     *
     * @param variables their text; the names that it lacks today stay optional
     */
    public static List<String> packCheck(String templates, Collection<String> packs, String variables) {
        String use = "(var \"|[[( ]\\$?\\.("
                + Stream.concat(Stream.of("my"), packs.stream().filter(name -> name.matches("\\w+")))
                        .collect(Collectors.joining("|"))
                + ")\\.)([A-Za-z0-9_]+)";
        String declared = matches("(?m)^ *+(variable.*)", variables).collect(Collectors.joining(" "));
        return List.of(
                optional(matches(use.replace("[[", "[\\["), templates), declared),
                "for name in $(grep -rhoE " + quoted(use) + " -- \"$pack/templates\" | sed 's/.*[\".]//' | sort -u);"
                        + " do { echo \"$optional\"; grep '^ *variable' <\"$pack/variables.hcl\"; } | grep -qw \"$name\""
                        + OR_FAIL);
    }

    /** With the defaults of the template's role before the files, and its vars after them, as in a play. */
    public static Recipe ansible(ObjectNode gaps, List<String> files) {
        return of(
                Program.ANSIBLE,
                gaps,
                List.of(
                        "placeholders=" + quoted(gaps.toString()),
                        TEMPORARY
                                + "; export src=\"$(cd -- \"$(dirname -- \"$NONET_FILE\")\"; pwd)/${NONET_FILE##*/}\"; role=${src%/*}/; role=${role%/templates/*}",
                        "set --; for file in \"$role\"/defaults/main.yml \"$role\"/defaults/main.yaml"
                                + words("", files)
                                + " \"$role\"/vars/main.yml \"$role\"/vars/main.yaml; do [ ! -f \"$file\" ] || set -- \"$@\" -e \"@$file\"; done",
                        // The repository's own configuration would ask for its vault's password, or for sudo.
                        "touch \"$tmp/empty.cfg\"; ANSIBLE_CONFIG=\"$tmp/empty.cfg\" ANSIBLE_LOCALHOST_WARNING=0 ansible localhost -i /dev/null -c local -m template"
                                + " -a \"src={{lookup('env','src')}} dest='$tmp/job'\" \"$@\" -e \"$placeholders\" >&2",
                        "cat \"$tmp/job\""));
    }

    public static Recipe jinja(ObjectNode gaps, List<String> files) {
        return of(
                Program.JINJA2,
                gaps,
                List.of(
                        "placeholders=" + quoted(gaps.toString()),
                        TEMPORARY + "; " + SAVE,
                        "jinja2 --strict -- \"$NONET_FILE\" \"$tmp/values.json\"" + words("", files)));
    }

    /** It reads the files as text, and never runs them. It leaves alone what Nomad or the job itself sets for a task. */
    public static Recipe envsubst(String template, ObjectNode gaps, List<String> files) {
        Set<String> kept = new TreeSet<>(Set.of("NOMAD_.*", "HOME", "PATH"));
        Set<String> passedOn = new HashSet<>();
        Pattern.compile("(?m)^[ \\t]*+(?:export )?\"?([A-Z]\\w{0,99}+)\"? *+=(.*)")
                .matcher(template)
                .results()
                .filter(line -> gaps.has(line.group(1)))
                .forEach(line -> (line.group(2).contains(line.group(1)) ? passedOn : kept).add(line.group(1)));
        kept.removeAll(passedOn);
        ObjectNode needed = gaps.deepCopy().remove(kept);
        return of(
                Program.ENVSUBST,
                needed,
                List.of(
                        "placeholders=$(printf '%s\\n'" + words("", assignments(needed)) + ")",
                        "values=$(printf '%s\\n' \"$placeholders\""
                                + (files.isEmpty()
                                        ? ""
                                        : "; grep -h ''" + words("", files)
                                                + " | tr -d '\\r' | sed -E -e 's/^export //' -e \"s/^([^=]*=)([\\\"'](.*)[\\\"']|([^ ]*))( +#.*)?\\$/\\\\1\\\\3\\\\4/\"")
                                + "; env)",
                        "names=$(grep -oE '\\$[{]?[A-Z][A-Za-z0-9_]*' <\"$NONET_FILE\" | tr -d '${' | grep -vxE "
                                + quoted(String.join("|", kept)) + " | sort -u)",
                        // Arguments of env would show in the list of processes.
                        "for name in $(echo \"$names\"); do value=$(printf '%s\\n' \"$values\" | grep \"^$name=\" | tail -n 1); [ -n \"$value\" ] && export \"$value\""
                                + OR_FAIL,
                        "envsubst \"$(echo \"$names\" | sed 's/^/$/')\" <\"$NONET_FILE\""));
    }

    private static Recipe of(Program program, ObjectNode gaps, List<String> lines) {
        return new Recipe(
                program,
                gaps.properties().stream().map(Map.Entry::getKey).toList(),
                Stream.concat(Stream.of("set -e"), lines.stream()).toList());
    }

    private static String optional(Stream<String> names, String values) {
        Set<String> known = matches("(\\w++)", values).collect(Collectors.toSet());
        return names.filter(name -> !known.contains(name))
                .distinct()
                .collect(Collectors.joining(" ", "optional='", "'"));
    }

    /** The last group of each match. */
    private static Stream<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(found.groupCount()));
    }

    private static List<String> assignments(ObjectNode gaps) {
        return gaps.properties().stream()
                .map(gap -> gap.getKey() + "=" + gap.getValue().asText())
                .toList();
    }

    private static String hcl(ObjectNode gaps) {
        return quoted(gaps.toString().replace("${", "$${"));
    }

    private static String words(String option, List<String> values) {
        return values.stream()
                .map(value -> " " + option + quoted(value.startsWith("-") ? "./" + value : value))
                .collect(Collectors.joining());
    }

    private static String quoted(String word) {
        return word.matches("[\\w./=-]+") ? word : ShellWord.quoted(word);
    }
}

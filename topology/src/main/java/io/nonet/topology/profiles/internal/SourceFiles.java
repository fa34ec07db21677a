package io.nonet.topology.profiles.internal;

import io.nonet.support.internal.MessageText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The raw files of the user's configuration folder ({@code --like}), and which of them went into the agents' configuration.
 *
 * @param texts by their paths
 * @param used those whose text is in an agent's file
 * @param unset the variables that templates ask for, and that no file sets
 */
public record SourceFiles(Map<String, String> texts, Set<String> used, Set<String> unset) {
    public static final SourceFiles NONE = new SourceFiles(Map.of(), Set.of(), Set.of());

    private static final Pattern OF_AN_AGENT =
            Pattern.compile("(?is).*(consul|nomad).*\\.(j2|jinja2?|tpl|tmpl|tftpl|erb|service|hcl|json)");

    public SourceFiles with(List<AgentText> files) {
        return new SourceFiles(
                texts,
                Stream.concat(used.stream(), files.stream().map(file -> file.file()))
                        .collect(Collectors.toSet()),
                files.stream()
                        .flatMap(file -> file.unset().stream())
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.toSet()));
    }

    /**
     * Words for the files that differ in the next folder, and of which no agent's file shows that.
     *
     * @param areAll whether any file counts, and not only one that looks like an agent's
     */
    public Optional<String> unreadChanges(SourceFiles next, boolean areAll) {
        List<String> changed = Stream.concat(texts.keySet().stream(), next.texts.keySet().stream())
                .distinct()
                .filter(path -> !Objects.equals(texts.get(path), next.texts.get(path)))
                .filter(path -> areAll || (!used.contains(path) && !next.used.contains(path)))
                .filter(path -> areAll || looksLikeAnAgents(path) || next.looksLikeAnAgents(path))
                .sorted()
                .toList();
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        List<String> missing = next.unset.stream().sorted().toList();
        return Optional.of(MessageText.printable(MessageText.some(changed)
                + ", of whose change Nonet has read nothing into an agent's file"
                + (missing.isEmpty()
                        ? ""
                        : " (if that depends on " + MessageText.some(missing)
                                + ", which no file sets, add --like-var NAME=VALUE)")));
    }

    private boolean looksLikeAnAgents(String path) {
        String text = texts.get(path);
        return text != null
                && !isForeign(text)
                && (OF_AN_AGENT.matcher(path).matches() || AgentText.hasAgentsKeys(text));
    }

    @Override
    public String toString() {
        return "SourceFiles";
    }

    /** Whether a text is surely no agent's, valid or not. An agent's own file may have such words in its configuration entries. */
    public static boolean isForeign(String code) {
        return FOREIGN.matcher(code).find() && !code.contains("config_entries");
    }

    /** What begins a job, a policy, a configuration entry, or a file of Vault, Packer, Terraform, the autoscaler or consul-template. */
    private static final Pattern FOREIGN = Pattern.compile(
            "(?m)^(job|variable|locals|listener|storage|backend|auto_auth|source|build|resource|provider|path|apm|namespace|\\w+_prefix)\\s*[\"{]"
                    + "|^\\s*\"?(Kind|Job|listener|plugin_id|destination)\"?\\s*[=:]|\\bpolicy\\s*=\\s*\"(read|write|deny)\"");
}

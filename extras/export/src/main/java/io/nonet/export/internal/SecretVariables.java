package io.nonet.export.internal;

import io.nonet.cli.internal.command.SecretMask;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.Topology;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives each secret that was masked in the recorded commands an environment variable, from which a replay reads it. Secrets of one name
 * share one.
 */
final class SecretVariables {
    private static final Pattern SYSTEM = Pattern.compile("CONSUL|NOMAD|VAULT");

    /**
     * @param placeholder its default, if any value will do
     * @param tokenOf {@code CONSUL}, {@code NOMAD} or {@code VAULT} if its default is the operator's token of the new cluster
     */
    record Variable(String name, String firstUse, Optional<String> placeholder, Optional<String> tokenOf) {
        String description() {
            String otherwise = tokenOf.isPresent()
                    ? "Its default is the operator's token of the new cluster."
                    : placeholder.isPresent() ? "Its default is a placeholder." : "You must set it.";
            return "The variable " + name + " stands for what may be secret in " + firstUse + ". " + otherwise;
        }
    }

    private final Topology topology;
    private final Map<String, Variable> variables = new LinkedHashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();

    SecretVariables(Topology topology) {
        this.topology = topology;
    }

    List<Variable> all() {
        return List.copyOf(variables.values());
    }

    /** Returns the text, whose marks now have the names of variables. */
    String inFile(String path, String text) {
        return declare(text, VisibleText.of(path), List.of());
    }

    Call inStep(int number, Call call) {
        // Each word of a program is there twice: as a word, and as an argument.
        Map<String, String> declared = new HashMap<>();
        return call.withTexts(text -> declared.computeIfAbsent(
                text, any -> declare(text, "step " + number, call.data().program())));
    }

    private String declare(String text, String use, List<String> program) {
        return SecretMask.MARK.matcher(text).replaceAll(mark -> {
            Variable variable = variable(mark.group(1), use, program);
            variables.putIfAbsent(variable.name(), variable);
            return "[secret:" + variable.name() + "]";
        });
    }

    private Variable variable(String kind, String use, List<String> program) {
        boolean isToken = kind.matches("(X_)?(CONSUL_(HTTP_)?|NOMAD_|VAULT_)?TOKEN|AUTHORIZATION");
        Matcher system = SYSTEM.matcher(kind + " " + String.join(" ", program).toUpperCase(Locale.ROOT));
        if (isToken
                && !program.isEmpty()
                && system.find()
                && (system.group().equals("VAULT") ? topology.vault() : topology.acl())) {
            return new Variable(
                    "REPLAY_" + system.group() + "_LOGIN", use, Optional.empty(), Optional.of(system.group()));
        }
        if (kind.matches(SecretMask.VALUE + "_\\d+")) {
            return new Variable(
                    "REPLAY_" + kind,
                    use,
                    Optional.of(kind.replace(SecretMask.VALUE + "_", "placeholder-")),
                    Optional.empty());
        }
        int count = counts.merge(kind, 1, Integer::sum);
        boolean isNumbered = kind.equals(SecretMask.PRIVATE_KEY) || kind.equals(SecretMask.UUID);
        Optional<String> placeholder = switch (kind) {
            case SecretMask.PRIVATE_KEY -> Optional.empty();
            case SecretMask.BASE64_KEY -> Optional.of("A".repeat(43) + "=");

            // Tokens and IDs must have this form, and passwords may.
            default -> Optional.of("00000000-0000-4000-8000-000000000000");
        };
        return new Variable("REPLAY_" + kind + (isNumbered ? "_" + count : ""), use, placeholder, Optional.empty());
    }
}

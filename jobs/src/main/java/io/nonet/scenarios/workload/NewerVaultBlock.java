package io.nonet.scenarios.workload;

import io.nonet.jobs.internal.outline.HclOutline;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Rewrites the blocks {@code vault} of a file for a Nomad that knows no workload identities, and so cannot parse them. */
final class NewerVaultBlock {
    static final String CHANGE =
            "a Vault token in place of a workload identity, which needs Nomad 1.7; a role becomes a policy";

    private static final Pattern IDENTITY =
            Pattern.compile("(?m)^[ \\t]*identity\\s*\\{(?=[^{}]*\\bname\\s*=\\s*\"vault_)[^{}]*}");

    private NewerVaultBlock() {}

    /** The text without the attributes that Nomad's error names. A role becomes a policy of its name. All lines keep their numbers. */
    static String forOlderNomad(String hcl, String error) {
        List<HclOutline.Entry> entries = HclOutline.of(hcl);
        String[] lines = hcl.split("\n", -1);
        for (int i = 0; i < entries.size(); i++) {
            HclOutline.Entry entry = entries.get(i);
            String name = entry.name().replaceFirst("^vault\\.", "");
            if (entry.name().matches("vault\\.(role|cluster|allow_token_expiration)")
                    && error.contains("argument named \"" + name + "\"")) {
                lines[entry.line() - 1] =
                        replace(lines[entry.line() - 1], name, name.equals("role") && !hasPolicies(entries, i));
            }
        }
        String text = String.join("\n", lines);
        return error.matches("(?s).*(argument named \"(name|aud)\"|Duplicate identity block).*")
                ? IDENTITY.matcher(text).replaceAll(block -> block.group().replaceAll("[^\\n]", ""))
                : text;
    }

    private static boolean hasPolicies(List<HclOutline.Entry> entries, int inside) {
        return IntStream.of(-1, 1)
                .flatMap(step -> IntStream.iterate(
                        inside,
                        i -> i >= 0
                                && i < entries.size()
                                && entries.get(i).name().startsWith("vault."),
                        i -> i + step))
                .anyMatch(i -> entries.get(i).name().equals("vault.policies"));
    }

    private static String replace(String line, String name, boolean asPolicy) {
        Matcher attribute = Pattern.compile("\\b" + name + "\\s*=\\s*(\"[^\"]*\"|[\\w.-]+)(?=\\s*(?:$|[}#/]))")
                .matcher(line);
        return attribute.replaceFirst(asPolicy ? "policies = [$1]" : "");
    }
}

package io.nonet.jobs.internal.edit;

import static java.util.Objects.requireNonNull;

import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.support.internal.NearestWord;
import io.nonet.topology.settings.internal.HclText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the job settings that are too new for Nonet's default Nomad version, and are removed before it parses the file. It checks their
 * keys, the types of their literal values, and the variables that they use.
 */
final class NewerKeys {
    /**
     * The keys of newer blocks, besides those that are a {@link NewerSetting}. An exclamation mark requires a key. A type is one of
     * {@link #VALUES}, an equals sign with the allowed texts, one {@code block}, several {@code blocks}, {@code named} blocks, or {@code any}.
     */
    private static final Map<String, String> BLOCKS = Map.ofEntries(
            Map.entry("ui", "description:text link:blocks"),
            Map.entry("link", "label:text url:text"),
            Map.entry("action", "command!:text args:list"),
            Map.entry("consul", "namespace:text"),
            Map.entry("identity", "env:flag file:flag"),
            Map.entry("numa", "affinity:=none|prefer|require"),
            Map.entry("cni", "args:any"),
            Map.entry("weights", "passing:number warning:number"),
            Map.entry("secret", "provider!:text path!:text config:any env:any"),
            Map.entry("schedule", "cron!:block"),
            Map.entry("cron", "start!:text end!:text timezone:text"),
            Map.entry(
                    "disconnect",
                    "lost_after:duration stop_on_client_after:duration replace:flag reconcile:=|best_score|keep_original|keep_replacement|longest_running"),
            Map.entry(
                    "transparent_proxy",
                    "uid:number outbound_port:number no_dns:flag exclude_uids:list exclude_inbound_ports:list exclude_outbound_ports:list exclude_outbound_cidrs:list"),
            Map.entry("volume_mount", "volume!:text destination:text read_only:flag propagation_mode:text"),
            Map.entry("tls", "enabled:flag tls_min_version:text tls_max_version:text cipher_suites:list"),
            Map.entry("sds", "cluster_name:text cert_resource:text"),
            Map.entry("request_headers", "add:any set:any remove:list"),
            Map.entry("response_headers", "add:any set:any remove:list"));

    /** HCL converts between texts, numbers and truth values. */
    private static final Map<String, String> VALUES = Map.of(
            "text", "(?s)[^\\[].*",
            "list", "(?s)\\[.*",
            "flag", "\"?(true|false)\"?",
            "number", "\"?-?\\d+\"?",
            "duration", "\\d+|\"(0|([\\d.]+(ns|us|µs|ms|s|m|h))+)\"");

    private static final Pattern VARIABLE = Pattern.compile("(?<![\\w.-])(var|local)\\.[\\w-]+");

    private final Set<String> variables = new TreeSet<>();
    private final BiConsumer<Statement, String> wrong;

    NewerKeys(Statement file, BiConsumer<Statement, String> wrong) {
        this.wrong = wrong;
        HclOutline.variables(file.text).forEach(name -> variables.add("var." + name));
        file.named("locals").forEach(block -> block.body.forEach(one -> variables.add("local." + one.name)));
    }

    void check(Statement parent, Statement one, String type) {
        if (type.equals("any")) {
            Stream.concat(Stream.of(one), one.inwards())
                    .filter(part -> !part.isBlock())
                    .forEach(this::checkVariables);
        } else if (one.isBlock() != type.matches("blocks?|named")) {
            wrong.accept(one, one.kind() + " must be " + (one.isBlock() ? "an attribute" : "a block"));
        } else if (!one.isBlock()) {
            checkVariables(one);
            checkValue(one, type);
            checkCompanion(parent, one);
        } else if (one.isDynamic()) {
            one.attribute("for_each").ifPresent(this::checkVariables);
            checkKeys(one);
        } else if (one.label().isEmpty() == type.equals("named")) {
            wrong.accept(one, "the block " + one.kind() + (type.equals("named") ? " needs a name" : " takes no name"));
        } else if (!type.equals("blocks")
                && parent.named(one.kind()).stream()
                        .anyMatch(other -> other.start < one.start
                                && other.isBlock()
                                && other.label().equals(one.label()))) {
            wrong.accept(one, "the block " + (one.kind() + " " + one.label()).strip() + " is there twice");
        } else {
            checkKeys(one);
        }
    }

    private void checkKeys(Statement block) {
        Statement content = block.content();
        Map<String, String> types = new TreeMap<>();
        List<String> missing = new ArrayList<>();
        for (String key : requireNonNull(BLOCKS.get(block.kind())).split(" ", -1)) {
            String[] parts = key.split("!?:", -1);
            types.put(parts[0], parts[1]);
            if (key.contains("!") && content.named(parts[0]).isEmpty()) {
                missing.add(parts[0]);
            }
        }
        String prefix = block.kind() + ".";
        NewerSetting.ALL.stream()
                .filter(row -> row.path().startsWith(prefix))
                .forEach(row -> types.put(row.path().substring(prefix.length()), row.type()));
        for (Statement one : content.body) {
            String type = types.get(one.kind());
            if (type == null) {
                NearestWord.to(one.kind(), types.keySet()).ifPresent(missing::remove);
                wrong.accept(
                        one,
                        "the block " + block.kind() + " has no key " + one.kind()
                                + suggestion(one.kind(), types.keySet()));
            } else {
                check(content, one, type);
            }
        }
        missing.forEach(key -> wrong.accept(block, "the block " + block.kind() + " needs the key " + key));
    }

    /** Some settings need another beside them: {@code Validate} of Nomad's {@code WorkloadIdentity} and {@code VolumeRequest}. */
    private void checkCompanion(Statement block, Statement one) {
        String value = block.unquoted(one.name);
        // Nomad does not validate the identity of a service.
        boolean isOfService = block.outwards()
                .map(Statement::kind)
                .filter(kind -> kind.matches("service|.*task"))
                .findFirst()
                .equals(Optional.of("service"));
        if (isOfService || !one.isLiteral() || value.matches("|null")) {
            return;
        }
        if (one.name.equals("change_mode")
                && value.equals("signal")
                && block.unquoted("change_signal").isEmpty()) {
            wrong.accept(one, "change_mode = \"signal\" needs the key change_signal");
        } else if (one.name.equals("change_signal")
                && block.unquoted("change_mode").matches("|noop|restart")) {
            wrong.accept(one, "change_signal needs change_mode = \"signal\"");
        } else if (one.name.equals("filepath") && block.unquoted("file").matches("|false")) {
            wrong.accept(one, "filepath needs file = true");
        } else if (value.equals("single-node-reader-only")
                && block.unquoted("read_only").matches("|false")) {
            wrong.accept(one, "this access_mode needs read_only = true");
        }
    }

    private void checkValue(Statement one, String type) {
        String allowed = VALUES.getOrDefault(type, "\"(" + type.substring(1) + ")\"");
        // Nomad takes a bare word for a text that a client interpolates.
        boolean isKnown = one.isLiteral() || one.value().matches("[a-zA-Z_]+");
        if (isKnown && !one.value().matches("null|" + allowed)) {
            String expected = type.equals("flag")
                    ? "be true or false"
                    : VALUES.containsKey(type) ? "be a " + type : "match " + type.replaceFirst("=\\|?", "");
            wrong.accept(one, one.name + " must " + expected);
        }
    }

    private void checkVariables(Statement one) {
        VARIABLE.matcher(HclText.code(one.value() + "\n"))
                .results()
                .map(MatchResult::group)
                .filter(name -> !variables.contains(name))
                .forEach(name -> wrong.accept(one, name + " is not declared" + suggestion(name, variables)));
    }

    private static String suggestion(String word, Set<String> known) {
        return NearestWord.to(word, known)
                .map(name -> "; did you mean " + name + "?")
                .orElse("");
    }
}

package io.nonet.jobs.internal.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Invents a value for a variable of a job template. It chooses one that Nomad accepts, by the places where the template prints it. */
final class Placeholder {
    static final JsonNode TEXT = TextNode.valueOf("placeholder");
    static final JsonNode NUMBER = IntNode.valueOf(1);

    private static final Pattern ATTRIBUTE = Pattern.compile("(?<![\\w-])([\\w-]++)\"?\\s*+=\\s*+(\"?)$");
    private static final Pattern LABEL = Pattern.compile("\\s*+\\w++\\s++\"?");
    private static final Pattern QUOTE = Pattern.compile("(?<!\\\\)\"");

    /** By patterns of {@code block.attribute}, of which no two overlap. */
    private static final Map<String, Object> VALUES = Map.ofEntries(
            Map.entry(
                    ".*\\.(datacenters|args|tags|canary_tags|ports|policies|volumes|entrypoint|dns_servers|servers|cap_add)",
                    List.of("placeholder")),
            Map.entry(
                    ".*\\.(force_pull|privileged|read_?only|auto_revert|auto_promote|sticky|migrate|enabled|prohibit_overlap|unlimited|leader|sidecar|tls_skip_verify)",
                    false),
            Map.entry(".*\\.(count|max_parallel|canary|attempts|limit|max_files|max_file_size|cores|min|max)", 1),
            Map.entry(".*\\.(cpu|priority|weight|mbits|percent)", 50),
            Map.entry(".*\\.(memory|memory_max|size)", 300),
            Map.entry(".*\\.(timeout|delay|stagger|min_healthy_time|kill_timeout|shutdown_delay|grace|splay)", "5s"),
            Map.entry("check\\.interval", "10s"),
            Map.entry(".*\\.healthy_deadline", "3m"),
            Map.entry(".*\\.progress_deadline|(restart|reschedule)\\.interval", "30m"),
            Map.entry("job\\.type", "service"),
            Map.entry("check\\.type", "tcp"),
            Map.entry("volume\\.type", "host"),
            Map.entry("mount\\.type", "bind"),
            Map.entry("network\\.mode|.*\\.network_mode", "bridge"),
            Map.entry("restart\\.mode", "fail"),
            Map.entry(".*\\.driver", "docker"),
            Map.entry(".*\\.provider", "consul"),
            Map.entry(".*\\.region", "global"),
            Map.entry(".*\\.(namespace|node_pool)", "default"),
            Map.entry(".*\\.operator", "="),
            Map.entry(".*\\.attribute", "${meta.placeholder}"),
            Map.entry(".*\\.change_mode", "restart"),
            Map.entry(".*\\.(change|kill)_signal", "SIGHUP"),
            Map.entry(".*\\.cron", "@daily"),
            Map.entry(".*\\.time_zone", "UTC"));

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int FIRST_PORT = 18080;

    /** Ports and labels must differ from each other. */
    private int ports;

    private int labels;

    /**
     * The value for a gap in a line.
     *
     * @param before the line up to the gap, with {@code x} for each earlier one that prints
     * @param after the rest of the line
     * @param isEncoded whether the template prints the value as JSON
     */
    JsonNode at(TemplateLine line, String before, String after, boolean isEncoded) {
        if (line.isText()) {
            return TEXT;
        }
        if (before.isBlank() && after.isBlank() && !isEncoded) {
            // Whole lines of HCL.
            return TextNode.valueOf("");
        }
        if (LABEL.matcher(before).matches()) {
            return TextNode.valueOf(TEXT.asText() + ++labels);
        }
        boolean isQuoted = QUOTE.matcher(before).results().count() % 2 == 1;
        Matcher attribute = ATTRIBUTE.matcher(before);
        if (isQuoted && after.matches("(ms|[smh])\".*")) {
            return IntNode.valueOf(5);
        }
        if (attribute.find() && (!isQuoted || after.startsWith("\""))) {
            Optional<JsonNode> value = of(line.block(), attribute.group(1));
            if (value.isPresent()) {
                boolean needsSyntax = value.get().isArray() || value.get().isTextual();
                return isQuoted || isEncoded || !needsSyntax
                        ? value.get()
                        : TextNode.valueOf(value.get().toString());
            }
        }
        // HCL takes a number where it wants a text.
        return isQuoted || isEncoded || after.stripLeading().startsWith("=") ? TEXT : NUMBER;
    }

    private Optional<JsonNode> of(String block, String attribute) {
        if (attribute.matches("static|to|local_bind_port|local_service_port") || block.equals("port_map")) {
            return Optional.of(IntNode.valueOf(FIRST_PORT + ports++));
        }
        return VALUES.entrySet().stream()
                .filter(row -> (block + "." + attribute).matches(row.getKey()))
                .findFirst()
                .map(row -> JSON.valueToTree(row.getValue()));
    }
}

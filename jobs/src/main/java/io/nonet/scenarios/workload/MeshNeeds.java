package io.nonet.scenarios.workload;

import io.nonet.jobs.internal.input.Maps;
import io.nonet.jobs.internal.input.ValuesFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a job needs in Consul's service mesh.
 *
 * @param entries the texts of configuration entries in HCL or JSON, by the names of their files
 * @param intentions they come after the entries
 */
public record MeshNeeds(Map<String, String> entries, List<Intention> intentions) {
    public static final MeshNeeds NONE = new MeshNeeds(Map.of(), List.of());

    private static final Pattern INTENTION = Pattern.compile("(\\*|[\\w.-]+):(\\*|[\\w.-]+)(?:=(allow|deny))?");

    /** Whether one service may call another; {@code *} stands for all. */
    public record Intention(String source, String destination, boolean allows) {}

    public MeshNeeds {
        entries = Map.copyOf(entries);
        intentions = List.copyOf(intentions);
    }

    /**
     * Adds an intention: {@code web:api} allows calls, and {@code web:api=deny} denies them.
     *
     * @throws JobFileException if it has another form
     */
    public MeshNeeds withIntention(String intention) {
        Matcher parts = INTENTION.matcher(intention);
        if (!parts.matches()) {
            throw new JobFileException(
                    "--intention: expected SOURCE:DESTINATION or SOURCE:DESTINATION=deny, such as web:api, found '"
                            + intention + "'");
        }
        Intention added = new Intention(parts.group(1), parts.group(2), !"deny".equals(parts.group(3)));
        return new MeshNeeds(
                entries, Stream.concat(intentions.stream(), Stream.of(added)).toList());
    }

    /**
     * Adds a configuration entry, as for {@code consul config write}.
     *
     * @throws JobFileException if the file cannot be read
     */
    public MeshNeeds withEntry(Path file) {
        String text = new ValuesFile(JobFileException::new)
                .requireNoMark(file.toString(), new ValuesFile(JobFileException::new).asSaved(file), "Consul");
        return new MeshNeeds(Maps.merged(entries, Map.of(file.toString(), text)), intentions);
    }

    /** Leaves out the entries' texts, whose headers may be secret. */
    @Override
    public String toString() {
        return "MeshNeeds[entries=" + entries.keySet() + ", intentions=" + intentions + "]";
    }
}

package io.nonet.agentfiles.internal.template;

import io.nonet.agentfiles.internal.derive.FolderMessages;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.profiles.internal.AgentText.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares which files the hosts of random repositories get from Ansible, and which variable wins in each. A case is one line of a file. */
class PlaybookCheck {
    private static final int REPOSITORIES = Integer.getInteger("nonet.repositories", 4);
    private static final int VARIABLES = 60;
    private static final int ROLES = 4;
    private static final Pattern WORD = Pattern.compile("(SET|WORDS|LINES)\\((\\w++)\\)|ROLE|ID|OUT");
    private static final String OF_HOST = """
            data_dir = {{ inventory_hostname_short }} {{ group_names }}
            all = {{ groups.all }}
            top = {{ groups['top'] }} {{ groups.mid }} {{ groups.a }}
            ungrouped = {{ groups.ungrouped | default('-') }}
            typed = {{ [typed | default('-')] }}
            other = {{ [other | default('-')] }}
            sectioned = {{ [sectioned | default('-')] }}
            ofOther = {{ hostvars['h2'].v1 | default('-') }}
            """;
    private static final String OF_TASK = """
            data_dir = {{ item | default('-') }} {{ seen | default('-') }}
            role = {{ role_name | default('-') }}
            typed = {{ [typed | default('-')] }}
            """;

    private final Oracle oracle = new Oracle();
    private final Grammar grammar = new Grammar("playbooks.txt", 10, oracle.random);
    private int count;
    private int cases;

    @Test
    void whatWeKnowOfAHostsFilesIsWhatAnsibleWrites(@TempDir Path all) throws Exception {
        for (int i = 0; i < REPOSITORIES; i++) {
            Path folder = all.resolve("repository" + i);
            String inventory = i % 2 == 0 ? "inventory/hosts" : "inventory/hosts.yml";
            Map<String, String> files = repository(inventory);
            files.replaceAll((path, text) -> WORD.matcher(text).replaceAll(word -> replaced(word, path, folder)));
            Oracle.write(folder, files);

            Oracle.ansible(folder, inventory);

            compare(folder, AgentTexts.in(files, List.of("playbook=site.yml"), new FolderMessages()));
        }
        oracle.assertAgreement("Playbooks", cases, 70);
    }

    private Map<String, String> repository(String inventory) {
        Map<String, String> files = new TreeMap<>();
        files.put(inventory, grammar.make(inventory.endsWith(".yml") ? "yaml" : "ini"));
        files.put("site.yml", grammar.make("site"));
        files.put("sub/other.yml", grammar.make("play"));
        String values = IntStream.range(0, VARIABLES)
                .mapToObj(i -> "v%d = {{ v%<d | default('-') }}\n".formatted(i))
                .collect(Collectors.joining());
        for (String place : List.of("", "sub/")) {
            files.put(place + "templates/host.j2", OF_HOST + values);
            files.put(place + "templates/probe.j2", OF_TASK + values + "in = " + place);
            files.put(place + "more.yml", grammar.make("leaf"));
            files.put(place + "one.yml", "{SET(file_one)}");
            files.put(place + "vars/two.yml", "{SET(file_two)}");
        }
        for (String place : List.of("", "sub/", "inventory/")) {
            for (int i = 0; i < 7; i++) {
                String path = place + grammar.make("owner") + grammar.make("ending");
                files.put(path, "{SET(" + path.replaceAll("\\W", "_") + ")}");
            }
        }
        IntStream.rangeClosed(1, ROLES).forEach(number -> addRole(files, number));
        // The playbook in the folder below finds the roles by this setting.
        files.put("ansible.cfg", "[defaults]\nroles_path = roles\n");
        return files;
    }

    /** The trail is in the names of the files, so they show how often each role runs. */
    private void addRole(Map<String, String> files, int number) {
        String role = "roles/r" + number + "/";
        String trail = "- set_fact: {trail: \"{{ trail | default('') }}r" + number + "\"}\n";
        files.put(role + "tasks/main.yml", trail + grammar.make(number < ROLES - 1 ? "tasks" : "leaf"));
        files.put(role + "tasks/more.yml", grammar.make("leaf"));
        if (number < ROLES) {
            files.put(role + "meta/main.yml", grammar.make("meta"));
        }
        if (oracle.random.nextBoolean()) {
            files.put(role + "templates/probe.j2", files.get("templates/probe.j2") + role);
        }
        for (String part : List.of("defaults/main", "defaults/two", "vars/main", "vars/two")) {
            files.put(role + part + ".yml", "{SET(r" + number + "_" + part.replace('/', '_') + ")}");
        }
    }

    private String replaced(MatchResult word, String file, Path folder) {
        // A role calls only later ones, so that none calls itself.
        int caller = file.startsWith("roles/r") ? file.charAt("roles/r".length()) - '0' : 0;
        return switch (word.group(1) == null ? word.group() : word.group(1)) {
            case "ROLE" -> "r" + (caller + 1 + oracle.random.nextInt(ROLES - caller));
            case "ID" -> Integer.toString(++count);
            case "OUT" -> folder + "/out/{{ inventory_hostname }}";
            case "SET" -> someVariables("v%d: %s, ", word.group(2));
            case "WORDS" -> someVariables("v%d=%s ", word.group(2));
            default -> someVariables("v%d=%s\n", word.group(2));
        };
    }

    /** Defaults lose against all else, so they set more of the variables. */
    private String someVariables(String format, String place) {
        String value = place + "_" + ++count;
        return oracle.random
                .ints(place.contains("defaults") ? 25 : 5, 0, VARIABLES)
                .distinct()
                .mapToObj(i -> format.formatted(i, value))
                .collect(Collectors.joining());
    }

    private void compare(Path folder, List<AgentText> texts) throws IOException {
        Set<Path> left = new TreeSet<>();
        try (Stream<Path> written = Files.walk(folder.resolve("out"))) {
            written.filter(Files::isRegularFile).forEach(left::add);
        }
        for (AgentText text : texts) {
            Path path = Path.of(text.path());
            List<String> theirs = left.remove(path) ? Files.readAllLines(path) : List.of();
            cases += text.lines().size();
            for (int i = 0; i < text.lines().size(); i++) {
                Line line = text.lines().get(i);
                String their = i < theirs.size() ? theirs.get(i) : "(not written)";
                Oracle.known(List.of(line))
                        .ifPresent(ours -> oracle.compare(
                                text.path(),
                                theirs.isEmpty() ? path.getFileName().toString() : ours,
                                their));
            }
        }
        left.forEach(path -> oracle.compare(
                path.toString(), "(not written)", path.getFileName().toString()));
    }
}

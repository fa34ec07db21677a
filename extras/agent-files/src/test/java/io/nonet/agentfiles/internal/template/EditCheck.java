package io.nonet.agentfiles.internal.template;

import io.nonet.topology.profiles.internal.AgentText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares random edits of a file with what Ansible's modules do. */
class EditCheck {
    private static final int CASES = Integer.getInteger("nonet.edits", 250);

    private record Case(String source, Path path, String ours) {}

    @Test
    void anEditThatWeFollowLeavesWhatAnsibleLeaves(@TempDir Path folder) throws Exception {
        Oracle oracle = new Oracle();
        Grammar grammar = new Grammar("edits.txt", 3, oracle.random);
        List<Case> cases = new ArrayList<>();
        List<String> tasks = new ArrayList<>();
        for (int i = 0; i < CASES; i++) {
            Path path = folder.resolve(i + ".hcl");
            String text = grammar.make("file");
            String written = grammar.make("edits");
            String edits = written.replace("PATH", path.toString());
            Optional<String> ours = edited(path, text, edits);
            if (ours.isPresent()) {
                Files.writeString(path, text);
                tasks.add("{block: [%s], rescue: [{copy: {dest: %s, content: %s}}]}"
                        .formatted(edits, path, Oracle.REFUSED));
                cases.add(new Case(text + " " + written, path, ours.get()));
            }
        }
        Oracle.write(folder, Map.of("site.yml", playbook(String.join(",\n    ", tasks))));

        Oracle.ansible(folder, "one,");

        for (Case one : cases) {
            oracle.compare(one.source, one.ours, Files.readString(one.path));
        }
        oracle.assertAgreement("Edits", CASES, 50);
    }

    private static String playbook(String tasks) {
        return "- hosts: all\n  tasks: [" + tasks + "]\n";
    }

    /** Empty if an edit is not followed. */
    private static Optional<String> edited(Path path, String text, String edits) {
        Folder folder = new Folder(Map.of(
                "hosts",
                "[all]\none",
                "first",
                text,
                "site.yml",
                playbook("{copy: {src: first, dest: " + path + "}}, " + edits)));
        HostVariables variables = new HostVariables(folder, Inventory.read(folder, List.of("hosts")), "");
        HostFiles files = new HostFiles(folder);
        new HostRun(folder, variables, "one", Map.of(), files).playbook("site.yml");
        List<AgentText> texts = files.installed();
        return files.editsOneOf(texts)
                ? Optional.empty()
                : Oracle.known(texts.get(0).lines());
    }
}

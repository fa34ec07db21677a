package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.AgentText.Use;
import io.nonet.topology.internal.Remarks.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses among the texts of a folder those that an agent would load, and reads them. */
final class AgentFiles {
    static final String FOREIGN = "not an agent's configuration";

    private final String root;
    private final Remarks remarks;

    /** A valid text. The lines of its settings are those of the text. */
    private record Read(AgentText text, AgentSettings settings) {
        String folder() {
            return AgentFile.folderOf(text.path());
        }

        boolean isBeside(Read other) {
            return other.text.kind().equals(text.kind()) && other.text.path().startsWith(folder());
        }
    }

    private AgentFiles(String root, Remarks remarks) {
        this.root = root;
        this.remarks = remarks;
    }

    /**
     * In the order of their paths.
     *
     * @param root the name of the user's folder, which may tell whose it is
     */
    static List<AgentFile> among(String root, List<AgentText> texts, Remarks remarks) {
        AgentFiles reader = new AgentFiles(root, remarks);
        Set<Agent> byPlaybooks = texts.stream()
                .filter(text -> text.use().isByPlaybook() && AgentText.hasAgentsKeys(text.text()))
                .flatMap(text -> FileOwner.byName(text.path()).or(() -> FileOwner.byName(text.file())).stream())
                .collect(Collectors.toSet());
        List<Read> valid = texts.stream()
                .flatMap(text -> reader.read(text, byPlaybooks).stream())
                .toList();
        List<AgentFile> files = new ArrayList<>();
        for (Read read : valid) {
            reader.owner(read, valid)
                    .filter(agent -> reader.isLoaded(read, agent, valid, byPlaybooks))
                    .ifPresent(agent -> files.add(new Holes(agent, read.text, remarks).resolve(read.settings.all())));
        }
        return MachineFolders.arrange(files, remarks);
    }

    private String pathOf(AgentText text) {
        return text.use().isByPlaybook() ? text.path() : root + "/" + text.path();
    }

    private Optional<Read> read(AgentText text, Set<Agent> byPlaybooks) {
        String code = HclLexer.blank(text.text(), HclLexer.Dialect.JSON, HclLexer.Token::isComment);
        try {
            if (!FileOwner.isForeign(code)) {
                AgentSettings settings = new AgentSettings(ConfigurationReader.read(text.file(), text.text()));
                // The content of the latter is another file, which is found by itself.
                if (settings.all().stream()
                        .allMatch(setting -> Hole.isIn(setting.path().get(0)))) {
                    skip(text, settings.all().isEmpty() ? "it sets nothing" : "it is only a variable");
                    return Optional.empty();
                }
                if (FileOwner.isOfAnAgent(pathOf(text), settings)) {
                    return Optional.of(new Read(text, settings));
                }
            }
        } catch (TopologyException e) {
            boolean isLoaded = text.path().matches("(?s).*\\.(hcl|json)") && isInOwnFolder(pathOf(text));
            boolean isReplaced = !text.use().isByPlaybook()
                    && FileOwner.byName(text.path())
                            .filter(byPlaybooks::contains)
                            .isPresent();
            boolean isOfAgent = AgentText.hasAgentsKeys(code)
                    && (FileOwner.byName(pathOf(text)).isPresent()
                            || text.path().matches("(?s).*\\.(hcl|json)"));
            if ((isLoaded || isOfAgent) && !isReplaced) {
                refuse(text, e);
                return Optional.empty();
            }
        }
        skip(text, FOREIGN);
        return Optional.empty();
    }

    private static boolean isInOwnFolder(String path) {
        return FileOwner.byFolder(path).isPresent() && AgentFile.folderOf(path).endsWith(".d/");
    }

    private void refuse(AgentText text, TopologyException e) {
        String place = text.file() + ":"
                + text.line(Integer.parseInt(e.rule().replaceFirst("(?s).*:", "")))
                        .number();
        List<String> conditions = text.lines().stream()
                .flatMap(line -> line.conditions().stream())
                .distinct()
                .sorted()
                .toList();
        if (!conditions.isEmpty() && !conditions.contains("")) {
            conditions.forEach(name -> remarks.ask(name, place, "which of its parts the file has"));
        } else if (!conditions.isEmpty() || Hole.isIn(text.text())) {
            remarks.refuse(Obstacle.TEMPLATE, place);
        } else {
            remarks.refuse(
                    Obstacle.INVALID,
                    String.valueOf(new TopologyException(place, e.expected(), e.found()).getMessage()));
        }
    }

    /** Of scripts and playbooks, only the files that look like an agent's are worth a line. */
    private void skip(AgentText text, String why) {
        if (text.use() == Use.FOUND || AgentText.hasAgentsKeys(text.text())) {
            remarks.skip(text.file(), why);
        }
    }

    private Optional<Agent> owner(Read read, List<Read> all) {
        String path = pathOf(read.text);
        List<Read> sure = all.stream()
                .filter(other -> FileOwner.isDistinctive(other.settings) && read.isBeside(other))
                .toList();
        boolean isNamed = FileOwner.byFolder(path)
                .or(() -> FileOwner.byName(read.text.path()))
                .isPresent();
        boolean isHcl = read.text.path().endsWith(".hcl");
        if (!isNamed
                && (sure.isEmpty()
                        || (!isHcl
                                && sure.stream()
                                        .noneMatch(other -> other.folder().equals(read.folder()))))
                && !(isHcl && read.text.use() == Use.FOUND && isCommon(read.folder()))) {
            skip(read.text, FOREIGN);
            return Optional.empty();
        }
        Optional<Agent> owner = FileOwner.of(path, read.settings).or(() -> {
            List<Agent> near = sure.stream()
                    .flatMap(other -> FileOwner.of(pathOf(other.text), other.settings).stream())
                    .distinct()
                    .toList();
            return near.size() == 1 ? Optional.of(near.get(0)) : Optional.empty();
        });
        if (owner.isEmpty()) {
            remarks.refuse(
                    Obstacle.ROLES,
                    read.text.file() + ": neither its keys nor its name tell whether it is Consul's or Nomad's");
        }
        return owner;
    }

    static boolean isCommon(String folder) {
        return folder.matches("(?is)(.*/)?(common|shared|base|all)/.*");
    }

    private boolean isLoaded(Read read, Agent agent, List<Read> all, Set<Agent> byPlaybooks) {
        if (!read.text.use().isByPlaybook() && byPlaybooks.contains(agent)) {
            remarks.skip(read.text.file(), "the playbooks install other files");
            return false;
        }
        String path = pathOf(read.text);
        // A folder with nothing but sub-folders has one for each role, and the agent is started with that.
        boolean isBelow = all.stream()
                .anyMatch(other -> isInOwnFolder(pathOf(other.text))
                        && other.isBeside(read)
                        && !other.folder().equals(read.folder()));
        if (isBelow) {
            remarks.skip(read.text.file(), "agents read no sub-folder");
            return false;
        }
        if (isInOwnFolder(path) && !path.matches("(?s).*\\.(hcl|json)|.*\\*.*")) {
            remarks.skip(read.text.file(), "agents read only .hcl and .json");
            return false;
        }
        return true;
    }
}

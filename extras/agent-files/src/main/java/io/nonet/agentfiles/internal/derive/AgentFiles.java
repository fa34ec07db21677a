package io.nonet.agentfiles.internal.derive;

import io.nonet.agentfiles.internal.derive.FolderMessages.Obstacle;
import io.nonet.topology.Agent;
import io.nonet.topology.TopologyException;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.profiles.internal.AgentText.Use;
import io.nonet.topology.profiles.internal.LikeNotes;
import io.nonet.topology.profiles.internal.SourceFiles;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Picks the files in the user's configuration folder ({@code --like}) that a Consul or Nomad agent would load, and parses them. */
final class AgentFiles {

    /** Such a file is an agent's, even if none of its keys can be read. */
    private static final Pattern NAMED = Pattern.compile(
            "(?is)(.*/)?((consul|nomad)([-_./](server|client|agent)s?[-_]?\\d*)?|(server|client)[-_.](consul|nomad))\\.(hcl|json)");

    private final String root;
    private final FolderMessages remarks;
    private final List<Read> onlyVariables = new ArrayList<>();
    private final Map<List<String>, Neighbours> neighbours = new HashMap<>();

    /** A valid text. The lines of its settings are those of the text. */
    private record Read(AgentText text, AgentSettings settings) {
        String folder() {
            return AgentFile.folderOf(text.path());
        }

        /** Returns its folder and those above it. */
        Stream<String> folders() {
            return Stream.concat(
                    Stream.iterate(folder(), one -> !one.isEmpty(), one -> one.replaceFirst("[^/]*/$", "")),
                    Stream.of(""));
        }
    }

    /** What the files of one folder tell of the others. A file is sure if its keys alone show that it is an agent's. */
    private static final class Neighbours {
        /** The owners of the sure files in and below it. */
        final Set<Optional<Agent>> owners = new HashSet<>();

        boolean hasSureFile;
        /** Whether it is a folder such as {@code nomad.d}, and has a file. */
        boolean isAgents;
    }

    private AgentFiles(String root, FolderMessages remarks) {
        this.root = root;
        this.remarks = remarks;
    }

    /**
     * Returns the agents' files among the texts, in the order of their paths.
     *
     * @param root the name of the user's folder, which may tell whose it is
     */
    static List<AgentFile> among(String root, List<AgentText> texts, FolderMessages remarks) {
        AgentFiles reader = new AgentFiles(root, remarks);
        Set<Agent> byPlaybooks = texts.stream()
                .filter(text -> text.use().isByPlaybook() && AgentText.hasAgentsKeys(text.text()))
                .flatMap(text -> FileOwner.byName(text.path()).or(() -> FileOwner.byName(text.file())).stream())
                .collect(Collectors.toSet());
        List<Read> valid = texts.stream()
                .flatMap(text -> reader.read(text, byPlaybooks).stream())
                .toList();
        valid.forEach(reader::tellNeighbours);
        List<AgentFile> files = new ArrayList<>();
        for (Read read : valid) {
            reader.owner(read)
                    .filter(agent -> reader.isLoaded(read, agent, byPlaybooks))
                    .ifPresent(agent -> files.add(
                            new MissingValueResolver(agent, read.text, remarks).resolve(read.settings.all())));
        }
        files.stream()
                .filter(file -> file.use() != Use.WRITTEN)
                .forEach(file -> remarks.requireNoMark(file.text().file(), file.agent()));
        reader.onlyVariables.forEach(read -> reader.askForContent(read, files));
        return MachineFolders.arrange(files, remarks);
    }

    /** What a script writes from one variable is often another file, which is found by itself. */
    private void askForContent(Read read, List<AgentFile> files) {
        Agent agent = FileOwner.byFolder(read.text.path()).orElseThrow();
        if (read.text.use() == Use.WRITTEN
                && files.stream().anyMatch(file -> file.agent() == agent && file.use() == Use.FOUND)) {
            remarks.assume("that " + read.text.file() + " writes one of this folder's files to "
                    + MissingValue.shown(read.text.path().replaceFirst(".*/", "")));
        } else {
            new MissingValueResolver(agent, read.text, remarks).resolve(read.settings.all());
        }
    }

    private Neighbours in(String folder, Read read) {
        return neighbours.computeIfAbsent(List.of(read.text.kind(), folder), any -> new Neighbours());
    }

    private void tellNeighbours(Read read) {
        in(read.folder(), read).isAgents |= isInOwnFolder(pathOf(read.text));
        if (FileOwner.isDistinctive(read.settings)) {
            Optional<Agent> owner = FileOwner.of(pathOf(read.text), read.settings);
            in(read.folder(), read).hasSureFile = true;
            read.folders().forEach(folder -> in(folder, read).owners.add(owner));
        }
    }

    private String pathOf(AgentText text) {
        return text.use().isByPlaybook() ? text.path() : root + "/" + text.path();
    }

    private Optional<Read> read(AgentText text, Set<Agent> byPlaybooks) {
        String code = HclLexer.blank(text.text(), HclLexer.Dialect.JSON, HclLexer.Token::isComment);
        try {
            if (!SourceFiles.isForeign(code)) {
                AgentSettings settings = new AgentSettings(ConfigurationReader.read(text.file(), text.text()));
                if (settings.all().stream()
                        .allMatch(setting -> MissingValue.isIn(setting.path().get(0)))) {
                    if (!settings.all().isEmpty() && text.use() != Use.FOUND && isInOwnFolder(text.path())) {
                        onlyVariables.add(new Read(text, settings));
                    }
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
            boolean isNamed = NAMED.matcher(pathOf(text)).matches();
            if ((isLoaded || isOfAgent || isNamed) && !isReplaced) {
                refuse(text, e);
                return Optional.empty();
            }
        }
        skip(text, LikeNotes.FOREIGN);
        return Optional.empty();
    }

    private static boolean isInOwnFolder(String path) {
        return FileOwner.byFolder(path).isPresent() && AgentFile.folderOf(path).endsWith(".d/");
    }

    private void refuse(AgentText text, TopologyException e) {
        AgentText.Line line = text.line(Integer.parseInt(e.rule().replaceFirst("(?s).*:", "")));
        String place = text.file() + ":" + line.number();
        List<String> conditions = text.lines().stream()
                .flatMap(one -> one.conditions().stream())
                .distinct()
                .sorted()
                .toList();
        Set<String> missing = MissingValue.namesIn(line.text());
        if (!conditions.isEmpty()) {
            remarks.ask(conditions, place, "which of its parts the file has");
        } else if (MissingValue.isIn(text.text())) {
            // Another placeholder may stand for a bracket or a quotation mark.
            remarks.ask(
                    missing.isEmpty() ? MissingValue.namesIn(text.text()) : missing,
                    place,
                    "whether the file is valid");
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

    private Optional<Agent> owner(Read read) {
        String path = pathOf(read.text);
        Neighbours sure = in(read.folder(), read);
        boolean isNamed = FileOwner.byFolder(path)
                .or(() -> FileOwner.byName(read.text.path()))
                .isPresent();
        boolean isHcl = read.text.path().endsWith(".hcl");
        if (!isNamed
                && (sure.owners.isEmpty() || (!isHcl && !sure.hasSureFile))
                && !(isHcl && read.text.use() == Use.FOUND && isCommon(read.folder()))) {
            skip(read.text, LikeNotes.FOREIGN);
            return Optional.empty();
        }
        Optional<Agent> owner = FileOwner.of(path, read.settings).or(() -> {
            List<Agent> near = sure.owners.stream().flatMap(Optional::stream).toList();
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

    private boolean isLoaded(Read read, Agent agent, Set<Agent> byPlaybooks) {
        if (!read.text.use().isByPlaybook() && byPlaybooks.contains(agent)) {
            remarks.skip(read.text.file(), "the playbooks install other files");
            return false;
        }
        String path = pathOf(read.text);
        // A folder with nothing but sub-folders has one for each role, and the agent is started with that.
        if (read.folders().skip(1).anyMatch(folder -> !read.folder().isEmpty() && in(folder, read).isAgents)) {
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

package io.nonet.agentfiles.internal.template;

import io.nonet.agentfiles.internal.derive.FolderMessages;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An Ansible task or a shell command that writes a file in a way that Nonet cannot reproduce. If the file configures an agent, the folder
 * is refused.
 *
 * @param place a file and a line
 * @param tool such as {@code sed} or {@code template with run_once}; a {@link MissingValue} if it would be followed with that value
 * @param target its path on the machine
 */
record UnsupportedEdit(String place, String tool, String target) {
    /** A usual folder of an agent, or a usual name in a folder that is not known. */
    private static final Pattern OF_AN_AGENT =
            Pattern.compile("(?is)(.*/)?(consul|nomad)(-(server|client))?\\.d(/[^/]*)?"
                    + "|.*/etc/(consul|nomad)(/conf(ig)?(\\.d)?)?(/[^/]*)?"
                    + "|(/etc/|\\*/)?(consul|nomad)([-_](server|client|agent))?\\.(hcl|json)");

    /** Whether an agent could load a file of this name. */
    static boolean isOfSettings(String path) {
        return path.matches("(?s).*(\\.(hcl|json)|\\*)")
                || MissingValue.isIn(Folder.name(path).replaceFirst("(?s).*\\.(?=\\w++$)", ""));
    }

    /** @param texts show the folders and the names that agents' files have in this repository */
    static void refuseThoseOfAgents(List<UnsupportedEdit> edits, List<AgentText> texts, FolderMessages remarks) {
        if (edits.isEmpty()) {
            return;
        }
        List<AgentText> ofAgents = texts.stream()
                .filter(text -> AgentText.hasAgentsKeys(text.text()))
                .toList();
        Set<String> folders = ofAgents.stream()
                .filter(text -> text.use().isByPlaybook())
                .map(text -> Folder.of(text.path()))
                .filter(folder -> !folder.matches("|/(etc|tmp|opt)/"))
                .collect(Collectors.toSet());
        Set<String> names = ofAgents.stream()
                .map(text -> text.use().isByPlaybook() ? text.path() : Folder.name(text.path()))
                .collect(Collectors.toSet());
        for (UnsupportedEdit edit : edits) {
            String path = edit.target.replaceFirst("/$", "");
            boolean isWholeFolder = (path.endsWith(".d") || folders.contains(path + "/"))
                    && edit.tool.matches("unarchive|synchronize|git|cp|mv|rsync");
            boolean isAgents = OF_AN_AGENT.matcher(MissingValue.shown(path)).matches()
                    || folders.contains(isWholeFolder ? path + "/" : Folder.of(path))
                    || names.contains(path)
                    || names.contains(Folder.name(path));
            if (isAgents && MissingValue.isIn(edit.tool)) {
                remarks.ask(MissingValue.namesIn(edit.tool), edit.place, "what it writes");
            } else if (isAgents && (isWholeFolder || isOfSettings(path))) {
                remarks.refuse(
                        FolderMessages.Obstacle.UNFOLLOWED,
                        edit.place + ": " + edit.tool + " writes " + MissingValue.shown(path));
            }
        }
    }
}

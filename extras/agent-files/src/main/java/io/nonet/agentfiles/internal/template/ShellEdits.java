package io.nonet.agentfiles.internal.template;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells which files the commands of a shell script may write, without running them. */
final class ShellEdits {
    private static final String START = "(?<![\\w./-])(?:/(?:usr/)?bin/)?";
    private static final Pattern REDIRECTION = Pattern.compile("(?<![-=<])>>?\\s*+([^\\s<>|;&]++)");
    /** These may write each path that they get. */
    private static final Pattern EDITOR = Pattern.compile(START
            + "((?:sed|perl|yq|g?awk)(?=\\s(.*\\s)?(-[a-zA-Z]*i|--in-?place))|tee|sponge|patch|ed|ex|dd|truncate|hcledit"
            + "|crudini|python[\\d.]*+|ruby|curl|wget|consul-template|gomplate|rm)\\s");
    /** These write their last one. */
    private static final Pattern COPIER = Pattern.compile(START + "(cp|mv|ln|install|rsync|scp)\\s");

    private ShellEdits() {}

    static List<String> targets(String script) {
        List<String> targets = new ArrayList<>();
        for (String command : script.replace("\\\n", " ").split("\n|&&|\\|\\|", -1)) {
            if (command.strip().startsWith("#")) {
                continue;
            }
            REDIRECTION.matcher(command).results().forEach(found -> targets.addAll(words(found.group(1))));
            Matcher editor = EDITOR.matcher(command);
            Matcher copier = COPIER.matcher(command);
            if (editor.find()) {
                words(command.substring(editor.end())).stream()
                        .filter(word -> !word.contains("://") && UnsupportedEdit.isOfSettings(word))
                        .forEach(targets::add);
            } else if (copier.find()) {
                List<String> words = words(command.substring(copier.end()).replaceFirst("[;|].*", ""));
                String last = words.isEmpty() ? "" : words.getLast().replaceFirst("/$", "");
                words.stream()
                        .limit(Math.max(0, words.size() - 1))
                        .filter(word -> !word.startsWith("-"))
                        .forEach(source -> targets.add(last.endsWith(".d") ? last + "/" + Folder.name(source) : last));
            }
        }
        return targets;
    }

    static List<String> words(String text) {
        return Stream.of(text.replaceAll("[\"'\\\\]", "").split("[\\s;|,()\\[\\]=]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}

package io.nonet.operator.internal;

import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.operator.Operator;
import io.nonet.topology.Agent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resumes a maintenance operation that was interrupted. Each operation saves the arguments of the command that finishes it in the cluster's
 * folder, and this class turns them into a call again.
 */
final class Resumption {
    private final UnfinishedOperation operation;
    private final List<String> words = new ArrayList<>();
    private final Map<String, String> options = new HashMap<>();

    Resumption(UnfinishedOperation operation) {
        this.operation = operation;
        for (var next = operation.arguments().iterator(); next.hasNext(); ) {
            String word = next.next();
            String[] option = word.split("=", 2);
            if (!word.startsWith("--")) {
                words.add(word);
            } else if (option.length == 1
                    && Set.of("--agent", "--consul", "--nomad").contains(word)) {
                options.put(word, next.hasNext() ? next.next() : "");
            } else {
                options.put(option[0], option[option.length - 1]);
            }
        }
    }

    void on(Operator plain) {
        Operator operator = options.containsKey("--force") ? plain.forced() : plain;
        int length = Set.of("node", "rotate").contains(words.get(0)) ? Math.min(2, words.size()) : 1;
        String[] rest = words.subList(length, words.size()).toArray(String[]::new);
        switch (String.join(" ", words.subList(0, length))) {
            case "upgrade" -> upgrade(operator, rest);
            case "configure" -> configure(operator);
            case "node add" -> operator.addNode(rest[0]);
            case "node remove" -> operator.removeNodes(rest);
            case "node wipe" -> operator.wipeNodes(rest);
            case "node replace" ->
                operator.replaceNodes(
                        options.containsKey("--new-address") ? NodeChanges.Address.NEW : NodeChanges.Address.SAME,
                        options.containsKey("--keep-data") ? NodeChanges.Data.KEPT : NodeChanges.Data.NONE,
                        rest);
            case "rotate gossip" -> operator.rotateGossip(agent().stream().toArray(Agent[]::new));
            case "rotate certificates" -> rotateCertificates(operator, rest);
            case "rotate ca" -> operator.rotateCa();
            default ->
                throw new EnvironmentUnusableException(
                        "Cannot finish " + operation + " by itself.", "Run that command.");
        }
    }

    private void upgrade(Operator operator, String[] nodes) {
        String consul = options.get("--consul");
        String nomad = options.getOrDefault("--nomad", "");
        if (consul == null) {
            operator.upgrade(Agent.NOMAD, nomad, nodes);
        } else if (nomad.isEmpty()) {
            operator.upgrade(Agent.CONSUL, consul, nodes);
        } else {
            operator.upgradeBoth(consul, nomad, nodes);
        }
    }

    private void configure(Operator operator) {
        Path file = Path.of(words.getLast());
        String[] nodes = words.subList(1, words.size() - 1).toArray(String[]::new);
        if (options.containsKey("--restart")) {
            operator.configureAndRestart(agent().orElseThrow(), file, nodes);
        } else {
            operator.configure(agent().orElseThrow(), file, nodes);
        }
    }

    private void rotateCertificates(Operator operator, String[] nodes) {
        var how =
                options.containsKey("--reload") ? CertificateRotation.Nomad.RELOAD : CertificateRotation.Nomad.RESTART;
        String seconds = options.get("--lifetime");
        if (seconds == null) {
            operator.rotateCertificates(how, nodes);
        } else {
            operator.rotateCertificates(Duration.parse("PT" + seconds), how, nodes);
        }
    }

    private Optional<Agent> agent() {
        return Optional.ofNullable(options.get("--agent")).map(label -> Agent.valueOf(label.toUpperCase(Locale.ROOT)));
    }
}

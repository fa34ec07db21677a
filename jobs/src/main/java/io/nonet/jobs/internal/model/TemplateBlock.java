package io.nonet.jobs.internal.model;

import io.nonet.jobs.internal.template.GoTemplate;
import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.jobs.internal.template.TemplateCall;
import io.nonet.jobs.internal.values.Hidden;
import java.time.Duration;
import java.util.List;

/**
 * A template of a task.
 *
 * @param changeMode {@code restart}, {@code signal}, {@code script} or {@code noop}
 * @param isEnvironment whether it sets the task's variables
 * @param isOnce whether Nomad renders it only at the start
 * @param differsEachTime whether it has another text whenever it is rendered, as with {@code timestamp}
 * @param longestDelay from a change to telling the task: its {@code splay} and its least {@code wait}
 * @param calls what it asks Consul, Nomad and Vault for, in its order
 * @param secrets the calls of Vault, with what it takes from their answers
 * @param content its text, which is empty if it comes from a file
 * @param sourcePath that file; empty if the job has the text
 */
public record TemplateBlock(
        Origin origin,
        String destination,
        String changeMode,
        String changeSignal,
        boolean isEnvironment,
        boolean isOnce,
        boolean differsEachTime,
        Duration longestDelay,
        List<TemplateCall> calls,
        Hidden<List<SecretRead>> secrets,
        Hidden<GoTemplate> content,
        Hidden<String> sourcePath) {
    public TemplateBlock {
        calls = List.copyOf(calls);
    }

    /** Whether its text comes from a file that only the task has, so that its calls are not known. */
    public boolean isInFile() {
        return !sourcePath.get().isEmpty();
    }

    /** Whether Nomad tells the task of a change. */
    public boolean tellsItsTask() {
        return !changeMode.equals("noop");
    }

    /** Returns its calls that read this kind of data. */
    public List<TemplateCall> callsOf(TemplateCall.Source... sources) {
        return calls.stream()
                .filter(call -> List.of(sources).contains(call.source()))
                .toList();
    }

    public boolean readsConsul() {
        return calls.stream().anyMatch(call -> call.source().isConsul());
    }

    public boolean readsVault() {
        return !callsOf(TemplateCall.Source.VAULT).isEmpty();
    }

    /** The services that it looks up by a fixed name. */
    public List<Lookup> lookups() {
        return callsOf(TemplateCall.Source.CONSUL_SERVICE, TemplateCall.Source.NOMAD_SERVICE).stream()
                .filter(call -> !call.isComputed() && !call.path().isEmpty())
                .map(call -> new Lookup(call.path(), call.source() == TemplateCall.Source.NOMAD_SERVICE))
                .distinct()
                .toList();
    }
}

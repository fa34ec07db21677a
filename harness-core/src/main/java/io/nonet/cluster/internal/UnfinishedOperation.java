package io.nonet.cluster.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.support.internal.ShellWord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An interrupted or running maintenance operation: what is left to do, and the command that finishes it.
 *
 * @param arguments of the command {@code nonet}, without the cluster's name
 * @param subjects what it has yet to change, such as the names of nodes. One that is done is removed from the arguments, too
 * @param isHarmless whether running it later loses nothing that was written meanwhile
 * @param owner the {@link Owner} that runs it; empty before it begins, and once it has failed
 */
public record UnfinishedOperation(List<String> arguments, List<String> subjects, boolean isHarmless, String owner) {
    public UnfinishedOperation {
        arguments = List.copyOf(arguments);
        subjects = List.copyOf(subjects);
        requireNonNull(owner, "owner");
        if (arguments.isEmpty()) {
            throw new IllegalArgumentException("Expected the arguments of a command, found none");
        }
    }

    /**
     * A harmless operation that has not begun.
     *
     * @param command its first words, such as {@code node replace}
     * @param rest the arguments after these
     */
    public static UnfinishedOperation of(String command, List<String> subjects, List<String> rest) {
        return new UnfinishedOperation(
                Stream.concat(Stream.of(command.split(" ", -1)), rest.stream()).toList(), subjects, true, "");
    }

    public UnfinishedOperation harmless(boolean harmless) {
        return new UnfinishedOperation(arguments, subjects, harmless, owner);
    }

    public UnfinishedOperation running(boolean isForced) {
        List<String> all = new ArrayList<>(arguments);
        if (isForced) {
            all.add("--force");
        }
        return new UnfinishedOperation(
                all, subjects, isHarmless, Owner.current().toString());
    }

    public UnfinishedOperation abandoned() {
        return new UnfinishedOperation(arguments, subjects, isHarmless, "");
    }

    /** Whether a process is still working on it. */
    public boolean isRunning() {
        return Owner.parse(owner).filter(Owner::isAlive).isPresent();
    }

    /** Whether this does some of what another has left. Any change of a node takes the place of an earlier one. */
    public boolean continues(UnfinishedOperation other) {
        return arguments.get(0).equals(other.arguments.get(0)) && !Collections.disjoint(subjects, other.subjects);
    }

    /** What is left of this once another has ended; empty if nothing is. */
    public Optional<UnfinishedOperation> after(UnfinishedOperation done) {
        if (!done.continues(this)) {
            return Optional.of(this);
        }
        List<String> left = new ArrayList<>(subjects);
        left.removeAll(done.subjects);
        List<String> words = new ArrayList<>(arguments);
        words.removeIf(word -> subjects.contains(word) && !left.contains(word));
        return left.isEmpty() ? Optional.empty() : Optional.of(new UnfinishedOperation(words, left, isHarmless, owner));
    }

    /** The line for a shell that finishes it. */
    public String commandLine(String cluster) {
        return "nonet " + this + " --name " + cluster;
    }

    /** Returns a text such as {@code node replace consul-1}. */
    @Override
    public String toString() {
        return arguments.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    }
}

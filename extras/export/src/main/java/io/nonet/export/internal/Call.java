package io.nonet.export.internal;

import io.nonet.observe.Observation.CommandCalled;
import io.nonet.observe.Observation.CommandCalled.Argument;
import io.nonet.observe.Observation.CommandCalled.Invocation;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.ShellWord;
import io.nonet.support.internal.VisibleText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A recorded command as a call of the library, with the queries and changes that its export as a script or a test needs. Each change
 * applies to its words and to its invocations alike.
 */
record Call(CommandCalled data) {
    static final String LASTING = "lasting";

    /** Whether it calls one of these methods of the operator. */
    boolean invokes(String... methods) {
        return invocations().map(Invocation::method).anyMatch(List.of(methods)::contains);
    }

    private Stream<Invocation> invocations() {
        return data.invocations().stream().flatMap(List::stream);
    }

    Stream<Argument> arguments(String... methods) {
        return invocations()
                .filter(call -> methods.length == 0 || List.of(methods).contains(call.method()))
                .flatMap(call -> call.arguments().stream());
    }

    /** The arguments that are texts: words for nodes, a program, paths on nodes. */
    List<String> texts() {
        return ofType(String.class);
    }

    /** On the user's computer. */
    List<Path> paths() {
        return ofType(Path.class).stream().map(Path::of).toList();
    }

    private List<String> ofType(Class<?> type) {
        return arguments()
                .filter(argument -> argument.type().equals(type.getName()))
                .map(Argument::text)
                .toList();
    }

    /** The time of {@code --for}. */
    Optional<Duration> lasting() {
        return arguments(LASTING).findFirst().map(time -> Duration.parse(time.text()));
    }

    /** Whether it is a fault, a healing or an operation. */
    boolean changesCluster() {
        return !invokes("exec", "upload", "download", "saveSnapshot");
    }

    /** Without its wait for the cluster, and with faults that last for this time, or else until they are healed. */
    Call cutShort(Optional<Duration> time) {
        List<String> options = new ArrayList<>(data.options());
        options.removeIf(option -> option.startsWith("--for=") || option.equals("--wait"));
        time.ifPresent(lasting -> options.add("--for=" + lasting.toSeconds() + "s"));
        List<List<Invocation>> chains = new ArrayList<>();
        for (List<Invocation> chain : data.invocations()) {
            List<Invocation> calls = new ArrayList<>(chain);
            calls.removeIf(
                    call -> call.method().equals(LASTING) || call.method().equals("awaitReady"));
            if (!calls.isEmpty()) {
                time.ifPresent(lasting -> calls.add(0, new Invocation(LASTING, List.of(Calls.argument(lasting)))));
                chains.add(calls);
            }
        }
        return new Call(new CommandCalled(data.command(), options, data.operands(), data.program(), chains));
    }

    /** Returns a copy with another path in place of one of its {@link #paths}. */
    Call moving(Path typed, String place) {
        List<String> operands = new ArrayList<>(data.operands());
        // A node may have the name of the file, but comes before it.
        for (int i = operands.size() - 1; i >= 0; i--) {
            if (Path.of(operands.get(i)).equals(typed)) {
                operands.set(i, place);
                break;
            }
        }
        List<String> options = data.options().stream()
                .map(option -> {
                    // The path may follow a name, as in --volume=data=folder.
                    int start = option.endsWith("=" + typed)
                            ? option.length() - typed.toString().length()
                            : option.indexOf('=') + 1;
                    return Path.of(option.substring(start)).equals(typed) ? option.substring(0, start) + place : option;
                })
                .toList();
        return new Call(new CommandCalled(
                data.command(),
                options,
                operands,
                data.program(),
                chains(argument ->
                        argument.equals(Calls.argument(typed)) ? Calls.argument(Path.of(place)) : argument)));
    }

    /** Returns a copy with each word and each of its {@link #texts} changed. */
    Call withTexts(UnaryOperator<String> change) {
        return new Call(new CommandCalled(
                data.command(),
                data.options().stream().map(change).toList(),
                data.operands().stream().map(change).toList(),
                data.program().stream().map(change).toList(),
                chains(argument -> argument.type().equals(String.class.getName())
                        ? Calls.argument(change.apply(argument.text()))
                        : argument)));
    }

    private List<List<Invocation>> chains(UnaryOperator<Argument> change) {
        return data.invocations().stream()
                .map(chain -> chain.stream()
                        .map(call -> new Invocation(
                                call.method(),
                                call.arguments().stream().map(change).toList()))
                        .toList())
                .toList();
    }

    /** The words after {@code nonet}. */
    List<String> words() {
        List<String> words = new ArrayList<>(data.command());
        words.addAll(data.operands());
        words.addAll(data.options());
        if (!data.program().isEmpty()) {
            words.add("--");
            words.addAll(data.program());
        }
        return words;
    }

    /** On one line, and shortened, for people. */
    static String describe(List<String> words) {
        return MessageText.shortened(VisibleText.of(ShellWord.line(words)), 120);
    }
}

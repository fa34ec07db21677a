package io.nonet.export.internal;

import io.nonet.cli.internal.command.OperatorCall;
import io.nonet.observe.Observation.CommandCalled;
import io.nonet.observe.Observation.CommandCalled.Argument;
import io.nonet.observe.Observation.CommandCalled.Invocation;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import io.nonet.support.internal.Implementations;
import io.nonet.topology.Topology;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Parses the arguments of a recorded command with the command's own parser, and returns the library calls that it makes as data. */
public final class Calls {

    private Calls() {}

    /**
     * Reads no file and no cluster.
     *
     * @param words those after {@code nonet}
     * @return empty if it is no call of an {@link Operator}, or if the words are wrong
     */
    public static Optional<CommandCalled> of(List<String> words, Topology topology) {
        ParserSource parsers = Implementations.find(ParserSource.class).orElseThrow();
        try {
            return parse(parsers.of(words.get(0)), words, topology);
        } catch (RuntimeException e) {
            // Commands, their parsers and the values that they pass each refuse wrong words in their own way.
            return Optional.empty();
        }
    }

    private static Optional<CommandCalled> parse(CommandLine parser, List<String> words, Topology topology) {
        boolean isExec = words.get(0).equals("exec");
        if (!isExec && words.stream().anyMatch(word -> word.startsWith("@"))) {
            // Further words were in that file.
            return Optional.empty();
        }
        ParseResult parsed = parser.parseArgs(words.stream().skip(1).toArray(String[]::new));
        List<String> command = new ArrayList<>(words.subList(0, 1));
        List<String> options = new ArrayList<>(options(parsed));
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
            command.add(parsed.commandSpec().name());
            options.addAll(options(parsed));
        }
        List<String> operands = parsed.matchedPositionals().stream()
                .distinct()
                .flatMap(positional -> positional.originalStringValues().stream())
                .toList();
        List<List<Invocation>> invocations = new ArrayList<>();
        Operator operator = (Operator) recording(Operator.class, List.of(), invocations);
        List<String> program = List.of();
        if (isExec) {
            program = operands.subList(countNodes(words, operands, topology), operands.size());
            operands = operands.subList(0, operands.size() - program.size());
            operator.exec(String.join(",", operands), program.toArray(String[]::new));
        } else if (parsed.commandSpec().userObject() instanceof OperatorCall call) {
            call.call(operator);
        }
        return invocations.isEmpty()
                ? Optional.empty()
                : Optional.of(new CommandCalled(command, options, operands, program, invocations));
    }

    private static List<String> options(ParseResult parsed) {
        List<String> options = new ArrayList<>();
        for (OptionSpec option : parsed.matchedOptions().stream().distinct().toList()) {
            if (option.arity().max() > 0) {
                option.originalStringValues().forEach(value -> options.add(option.longestName() + "=" + value));
            } else if (!Boolean.FALSE.equals(option.getValue())) {
                options.add(option.longestName());
            }
        }
        return options;
    }

    /** Further words for nodes may stand between the first and {@code --}. */
    private static int countNodes(List<String> words, List<String> operands, Topology topology) {
        int beforeDashes = operands.size() - Math.max(1, words.size() - words.indexOf("--") - 1);
        int count = 1;
        while (count < beforeDashes && NodeWords.isForNodes(operands.get(count), topology)) {
            count++;
        }
        return count;
    }

    /** An operator, or a builder of one, that adds each chain of calls to a list once it is complete. Its results are null. */
    private static Object recording(Class<?> type, List<Invocation> before, List<List<Invocation>> invocations) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> {
            List<Argument> arguments = Stream.of(values == null ? new Object[0] : values)
                    .flatMap(value -> value instanceof Object[] several ? Stream.of(several) : Stream.of(value))
                    .map(Calls::argument)
                    .toList();
            List<Invocation> chain = new ArrayList<>(before);
            chain.add(new Invocation(method.getName(), arguments));
            if (method.getReturnType() == Operator.class || method.getReturnType() == Operator.Network.class) {
                return recording(method.getReturnType(), chain, invocations);
            }
            invocations.add(chain);
            return null;
        });
    }

    static Argument argument(Object value) {
        if (value instanceof Record parts) {
            return new Argument(
                    ArgumentTypes.name(parts.getClass()),
                    "",
                    Stream.of(parts.getClass().getRecordComponents())
                            .map(part -> argument(read(parts, part)))
                            .toList());
        }
        if (value instanceof Enum<?> constant) {
            return new Argument(ArgumentTypes.name(constant.getDeclaringClass()), constant.name(), List.of());
        }
        return new Argument(
                ArgumentTypes.name(value instanceof Path ? Path.class : value.getClass()), value.toString(), List.of());
    }

    private static Object read(Record parts, RecordComponent part) {
        try {
            return part.getAccessor().invoke(parts);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + part, e);
        }
    }
}

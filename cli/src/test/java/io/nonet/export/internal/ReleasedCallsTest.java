package io.nonet.export.internal;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Fault;
import io.nonet.chaos.Injections;
import io.nonet.cli.ReleasedLines;
import io.nonet.operator.Operator;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Records name the methods of {@link Operator}, and the types and constants of their arguments; see {@link ReleasedLines}. */
class ReleasedCallsTest {
    /** No command passes one of these in a call that is recorded. */
    private static final Set<Class<?>> NEVER_STORED =
            Set.of(Operator.Listener.class, Injections[].class, Fault[].class);

    private final Set<String> names = new TreeSet<>();

    @Test
    void eachNameThatARecordCanHaveStillExistsAndHasNoPackageOfNonet() throws IOException {
        addMethods("Operator", Operator.class);
        addMethods("Network", Operator.Network.class);

        assertThat(names).noneMatch(name -> name.contains("io.nonet"));
        ReleasedLines.requireKept("calls.txt", names);
    }

    private void addMethods(String owner, Class<?> type) {
        for (Method method : type.getMethods()) {
            List<Class<?>> parameters = List.of(method.getParameterTypes());
            if (Collections.disjoint(parameters, NEVER_STORED) && isRecorded(method)) {
                names.add(owner + ": " + method.getName() + addTypes(parameters.stream()));
            }
        }
    }

    /** The methods that only look are no commands with a record. */
    private static boolean isRecorded(Method method) {
        return !method.getName().matches("on|status|others|await(?!Ready).*");
    }

    private String addTypes(Stream<Class<?>> types) {
        return types.map(this::addType).collect(joining(", ", "(", ")"));
    }

    /** Adds the constants or constructors of a type, and returns its stored name. */
    private String addType(Class<?> type) {
        if (type.isArray()) {
            return addType(type.getComponentType()) + "...";
        }
        if (type.isPrimitive()) {
            return type.getName();
        }
        if (type.isInterface() && type.isSealed()) {
            Stream.of(type.getPermittedSubclasses()).forEach(this::addType);
            return type.getSimpleName();
        }
        String name = ArgumentTypes.name(type);
        if (type.isRecord()) {
            names.add(name + ": new"
                    + addTypes(Stream.of(type.getRecordComponents()).map(RecordComponent::getType)));
        } else if (type.isEnum()) {
            Stream.of(type.getEnumConstants())
                    .forEach(constant -> names.add(name + ": " + ((Enum<?>) constant).name()));
        }
        return name;
    }
}

package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells Jackson the records below a sealed interface, so that they need no second list. Each is known by its {@link JsonTypeName}. */
final class TypeNames extends TypeIdResolverBase {
    private static final long serialVersionUID = 1L;

    private transient List<Class<?>> types = List.of();

    @Override
    public void init(JavaType declared) {
        types = recordsBelow(declared.getRawClass()).toList();
    }

    static Stream<Class<?>> recordsBelow(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(TypeNames::recordsBelow)
                : Stream.of(type);
    }

    private static String name(Class<?> type) {
        return requireNonNull(type.getAnnotation(JsonTypeName.class), type + " needs @JsonTypeName")
                .value();
    }

    @Override
    public String idFromValue(Object value) {
        return name(value.getClass());
    }

    @Override
    public String idFromValueAndType(Object value, Class<?> type) {
        return name(type);
    }

    @Override
    public @Nullable JavaType typeFromId(DatabindContext context, String id) {
        return types.stream()
                .filter(type -> name(type).equals(id))
                .findFirst()
                .map(context::constructType)
                .orElse(null);
    }

    @Override
    public String getDescForKnownTypeIds() {
        return types.stream().map(TypeNames::name).sorted().toList().toString();
    }

    @Override
    public JsonTypeInfo.Id getMechanism() {
        return JsonTypeInfo.Id.CUSTOM;
    }
}

package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import org.jspecify.annotations.Nullable;

/** Tells Jackson the classes in {@link Fault.Kind}, so that they need no second list. Each is known by its {@link JsonTypeName}. */
final class FaultTypeNames extends TypeIdResolverBase {
    private static final long serialVersionUID = 1L;

    private static String name(Class<?> type) {
        return requireNonNull(type.getAnnotation(JsonTypeName.class), type + " needs @JsonTypeName")
                .value();
    }

    @Override
    public String idFromValue(Object fault) {
        return name(fault.getClass());
    }

    @Override
    public String idFromValueAndType(Object fault, Class<?> type) {
        return name(type);
    }

    @Override
    public @Nullable JavaType typeFromId(DatabindContext context, String id) {
        return Fault.Kind.types()
                .filter(type -> name(type).equals(id))
                .findFirst()
                .map(context::constructType)
                .orElse(null);
    }

    @Override
    public String getDescForKnownTypeIds() {
        return Fault.Kind.types().map(FaultTypeNames::name).sorted().toList().toString();
    }

    @Override
    public JsonTypeInfo.Id getMechanism() {
        return JsonTypeInfo.Id.CUSTOM;
    }
}

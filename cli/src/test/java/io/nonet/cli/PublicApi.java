package io.nonet.cli;

import static java.util.stream.Collectors.toCollection;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Lists the types and members of an artifact that other programs can use, as lines for {@link ReleasedLines}.
 *
 * <p>A type's lines include inherited members, so that a member may move to a supertype. {@code final} marks types and methods that
 * programs cannot extend or override. {@code abstract} marks methods that they must implement, and elements of annotations that they must
 * set.
 */
final class PublicApi {
    private static final String MODIFIERS =
            "(?<![\\w.])(public|protected|abstract|default|final|synchronized|transient|volatile) ";

    private final Class<?> type;
    private final boolean open;
    private final Set<String> lines = new TreeSet<>();

    private PublicApi(Class<?> type) {
        this.type = type;
        this.open = !Modifier.isFinal(type.getModifiers())
                && !type.isSealed()
                && (type.isInterface()
                        || Arrays.stream(type.getDeclaredConstructors())
                                .anyMatch(constructor -> isVisible(constructor.getModifiers())));
    }

    /** The lines of the artifact that contains a class; the artifact is a jar or a folder. */
    static Set<String> ofArtifactWith(Class<?> one) throws URISyntaxException {
        URI artifact = one.getProtectionDomain().getCodeSource().getLocation().toURI();
        return ReflectionSupport.findAllClassesInClasspathRoot(artifact, PublicApi::isOffered, name -> true).stream()
                .flatMap(type -> new PublicApi(type).lines().stream())
                .collect(toCollection(TreeSet::new));
    }

    private static boolean isOffered(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        return isVisible(type.getModifiers())
                && !(type.getPackageName() + ".").contains(".internal.")
                && !type.isAnonymousClass()
                && !type.isLocalClass()
                && (outer == null || isOffered(outer));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private Set<String> lines() {
        String name = type.getTypeName();
        String parameters = type.toGenericString().replaceFirst("^.*?" + Pattern.quote(name), "");
        add(
                (type.isInterface() ? "interface" : "class") + parameters,
                open && !type.isInterface() && Modifier.isAbstract(type.getModifiers()) ? "abstract" : "",
                open ? "" : "final");
        for (Class<?> supertype : family()) {
            if (supertype != type && Modifier.isPublic(supertype.getModifiers())) {
                add("is a " + supertype.getTypeName());
            }
        }
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            add(constructor, constructor.toGenericString());
        }
        for (Field field : type.getDeclaredFields()) {
            add(field, field.toGenericString());
        }
        methods().forEach(method -> add(method, method.toGenericString()));
        return lines;
    }

    private void add(Member member, String text) {
        int modifiers = member.getModifiers();
        if (member.isSynthetic() || !(Modifier.isPublic(modifiers) || open && Modifier.isProtected(modifiers))) {
            return;
        }
        boolean hasDefault = member instanceof Method method && method.getDefaultValue() != null;
        add(
                text.replaceAll(MODIFIERS, "")
                        .replace(member.getDeclaringClass().getTypeName() + "(", "new(")
                        .replace(member.getDeclaringClass().getTypeName() + "." + member.getName(), member.getName()),
                open && Modifier.isAbstract(modifiers) && !hasDefault ? "abstract" : "",
                open && member instanceof Method && Modifier.isFinal(modifiers) ? "final" : "",
                Modifier.isProtected(modifiers) ? "protected" : "");
    }

    private void add(String offer, String... limits) {
        List<String> there =
                Arrays.stream(limits).filter(limit -> !limit.isEmpty()).toList();
        lines.add(type.getTypeName() + ": " + offer + (there.isEmpty() ? "" : " " + there));
    }

    /** All methods, each as declared in the nearest supertype. Without those of {@link Object}. */
    private Collection<Method> methods() {
        Map<String, Method> methods = new LinkedHashMap<>();
        for (Class<?> owner : family()) {
            for (Method method : owner.getDeclaredMethods()) {
                boolean inherited = owner == type || !owner.isInterface() || !Modifier.isStatic(method.getModifiers());
                if (isOurs(owner) && inherited && !method.isSynthetic()) {
                    methods.putIfAbsent(signature(method), method);
                }
            }
        }
        Arrays.stream(Object.class.getMethods()).map(PublicApi::signature).forEach(methods::remove);
        return methods.values();
    }

    private static String signature(Method method) {
        return method.getName() + Arrays.toString(method.getParameterTypes());
    }

    /**
     * The type itself, its superclasses, and then all interfaces; the nearest first. Leaves out the supertypes of types that are not
     * Nonet's.
     */
    private Set<Class<?>> family() {
        Set<Class<?>> family = new LinkedHashSet<>();
        for (Class<?> one = type; one != null && one != Object.class; one = isOurs(one) ? one.getSuperclass() : null) {
            family.add(one);
        }
        List<Class<?>> all = new ArrayList<>(family);
        for (int i = 0; i < all.size(); i++) {
            all.addAll(isOurs(all.get(i)) ? List.of(all.get(i).getInterfaces()) : List.of());
        }
        family.addAll(all);
        return family;
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("io.nonet.");
    }
}

package io.nonet.trial.internal.disturb;

import static java.util.Objects.requireNonNull;

import io.nonet.client.consul.KeyValue;
import io.nonet.client.consul.KeyValues;
import io.nonet.client.nomad.Variable;
import io.nonet.client.nomad.VariableStub;
import io.nonet.client.nomad.Variables;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateCall;
import io.nonet.jobs.internal.template.TemplateCall.Source;
import io.nonet.jobs.internal.template.TemplateData;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A disturbance that changes or creates a Consul key or Nomad variable that a template reads. It changes only one for each template, since
 * each further one is more likely to break the application.
 */
final class ChangedKey implements DisturbanceAction {
    /** Nonet cannot tell which of the keys that fit a computed path an instance reads, so it changes all, up to this number. */
    private static final int MOST_COMPUTED = 20;

    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT, DisturbanceEffect.MAKES_UP_VALUES);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(
                groups, ChangedKey::readsKeys, "no template reads a Consul key or a Nomad variable");
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        return SelectionReason.ofTemplate(group, ChangedKey::hasKeys, "reads a key or a variable")
                .map(SelectionReason::toRun);
    }

    @Override
    public void run(RoundContext context) {
        ChangedValues values = new ChangedValues(context, ChangedKey::readsKeys);
        for (LiveTemplate template : values.templates) {
            for (TemplateCall call : reads(template.block())) {
                if (values.affects(template)) {
                    break;
                } else if (call.source() == Source.NOMAD_VARIABLE) {
                    changeVariable(values, template, call);
                } else if (context.cluster.topology().hasConsul()) {
                    changeKey(values, context.cluster.consul().kv(), call);
                }
            }
            if (!values.affects(template)) {
                createOptional(values, template, context.cluster);
            }
        }
        values.await();
    }

    /** Creates a key or variable that a template has done without so far. */
    private static void createOptional(ChangedValues values, LiveTemplate template, Cluster cluster) {
        TemplateData optional =
                TemplateData.optionalIn(template.block().content().get());
        if (cluster.topology().hasConsul()) {
            KeyValues keys = cluster.consul().kv();
            for (String key : optional.allKeys()) {
                if (keys.get(key).isEmpty()) {
                    values.write(
                            "the key " + key,
                            optionalUsers(values, data -> data.allKeys().contains(key)),
                            () -> keys.put(key, optional.keys.getOrDefault(key, TemplateValues.PLACEHOLDER)),
                            () -> keys.delete(key));
                    return;
                }
            }
        }
        Variables variables = template.job().running.nomad().variables();
        optional.variables.forEach((path, items) -> {
            if (!values.affects(template) && variables.read(path).isEmpty()) {
                values.write(
                        "the variable " + path,
                        optionalUsers(values, data -> data.variables.containsKey(path)),
                        () -> variables.put(path, items),
                        () -> variables.delete(path));
            }
        });
    }

    private static List<LiveTemplate> optionalUsers(ChangedValues values, Predicate<TemplateData> which) {
        return values.templates.stream()
                .filter(template -> which.test(
                        TemplateData.optionalIn(template.block().content().get())))
                .toList();
    }

    private static boolean readsKeys(Group group) {
        return group.block().templates().stream().anyMatch(ChangedKey::hasKeys);
    }

    private static boolean hasKeys(TemplateBlock template) {
        return template.calls().stream().anyMatch(TemplateCall::readsKeys);
    }

    /** Returns the calls of a template, first those with a fixed path. */
    private static List<TemplateCall> reads(TemplateBlock template) {
        return template.callsOf(Source.CONSUL_KEY, Source.CONSUL_KEYS, Source.NOMAD_VARIABLE).stream()
                .sorted(Comparator.comparing(TemplateCall::isComputed))
                .toList();
    }

    /** The templates that make the same call, which a computed path may give another key in each instance. */
    private static Stream<LiveTemplate> users(ChangedValues values, TemplateCall call, Predicate<TemplateCall> which) {
        return values.templates.stream()
                .filter(one -> one.block().callsOf(call.source()).stream()
                        .anyMatch(other -> other.path().equals(call.path()) && which.test(other)));
    }

    private static void changeKey(ChangedValues values, KeyValues keys, TemplateCall call) {
        for (String key : keysOf(values, keys, call)) {
            Optional<String> stored = keys.get(key).map(KeyValue::text);
            stored.or(() -> call.fallback().get())
                    .ifPresent(old -> values.change(
                            "the key " + key,
                            old,
                            users(values, call, any -> true).toList(),
                            value -> {
                                if (stored.isEmpty() && value.equals(old)) {
                                    keys.delete(key);
                                } else {
                                    keys.put(key, value);
                                }
                            }));
        }
    }

    /** The key that a call reads, or one below its path; for a computed path all that it may be. */
    private static List<String> keysOf(ChangedValues values, KeyValues keys, TemplateCall call) {
        boolean isOne = call.source() == Source.CONSUL_KEY;
        if (isOne && !call.isComputed()) {
            return List.of(call.path());
        }
        TemplateCall wanted = isOne
                ? call
                : new TemplateCall(
                        call.source(), call.function(), call.path() + TemplateCall.UNKNOWN, call.fallback(), List.of());
        return keys.keys(wanted.path().substring(0, wanted.path().indexOf(TemplateCall.UNKNOWN))).stream()
                .filter(key ->
                        !key.endsWith("/") && wanted.mayRead(key) && !(call.isComputed() && isNamed(values, call, key)))
                .limit(call.isComputed() ? MOST_COMPUTED : 1)
                .toList();
    }

    /** Whether a template reads a path by its name, so that a computed call probably means another. */
    private static boolean isNamed(ChangedValues values, TemplateCall computed, String path) {
        return values.templates.stream()
                .flatMap(one -> one.block().callsOf(computed.source()).stream())
                .anyMatch(call -> call.path().equals(path));
    }

    private static void changeVariable(ChangedValues values, LiveTemplate template, TemplateCall call) {
        Variables variables = template.job().running.nomad().variables();
        List<String> paths = call.isComputed()
                ? variables.list().stream()
                        .map(VariableStub::path)
                        .filter(path -> call.mayRead(path) && !isNamed(values, call, path))
                        .limit(MOST_COMPUTED)
                        .toList()
                : List.of(call.path());
        for (String path : paths) {
            Map<String, String> items =
                    new TreeMap<>(variables.read(path).map(Variable::items).orElse(Map.of()));
            items.keySet().stream()
                    .min(Comparator.comparing(item -> !call.items().contains(item)))
                    .ifPresent(item -> values.change(
                            "the variable " + path + "/" + item,
                            requireNonNull(items.get(item)),
                            users(
                                            values,
                                            call,
                                            other -> other.items().contains(item)
                                                    || !call.items().contains(item))
                                    .toList(),
                            value -> {
                                items.put(item, value);
                                variables.put(path, items);
                            }));
        }
    }
}

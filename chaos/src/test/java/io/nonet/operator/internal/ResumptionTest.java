package io.nonet.operator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.operator.Operator;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResumptionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "upgrade consul-0 --consul 1.16.4 | upgrade[CONSUL, 1.16.4, [consul-0]]",
                "upgrade --nomad 1.6.3 --force | forced[] upgrade[NOMAD, 1.6.3, []]",
                "upgrade --consul 1.16.4 --nomad 1.6.3 | upgradeBoth[1.16.4, 1.6.3, []]",
                "configure a b /x/log.hcl --agent nomad | configure[NOMAD, /x/log.hcl, [a, b]]",
                "configure a /x/log.hcl --agent consul --restart | configureAndRestart[CONSUL, /x/log.hcl, [a]]",
                "node add nomad-client | addNode[nomad-client]",
                "node remove a | removeNodes[[a]]",
                "node wipe a b | wipeNodes[[a, b]]",
                "node replace a | replaceNodes[SAME, NONE, [a]]",
                "node replace a --new-address --keep-data | replaceNodes[NEW, KEPT, [a]]",
                "rotate gossip --agent consul | rotateGossip[[CONSUL]]",
                "rotate certificates a b | rotateCertificates[RESTART, [a, b]]",
                "rotate certificates a --reload --lifetime=90s | rotateCertificates[PT1M30S, RELOAD, [a]]",
                "rotate ca | rotateCa[]"
            })
    void savedWordsBecomeTheCallThatWasInterrupted(String words, String expected) {
        assertThat(String.join(" ", calls(words))).isEqualTo(expected);
    }

    @Test
    void restoreIsLeftToTheUser() {
        assertThatThrownBy(() -> calls("snapshot restore saved")).isInstanceOf(EnvironmentUnusableException.class);
    }

    private static List<String> calls(String words) {
        List<String> calls = new ArrayList<>();
        Operator operator = (Operator) Proxy.newProxyInstance(
                Operator.class.getClassLoader(), new Class<?>[] {Operator.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName() + Arrays.deepToString(arguments == null ? new Object[0] : arguments));
                    return method.getReturnType() == Operator.class ? proxy : null;
                });
        new Resumption(UnfinishedOperation.of(words, List.of(), List.of())).on(operator);
        return calls;
    }
}

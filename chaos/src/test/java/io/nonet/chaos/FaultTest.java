package io.nonet.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FaultTest {
    private static final Partition CUT = Partition.oneWay(List.of("consul-0"), List.of("consul-1"));
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModules(new Jdk8Module(), new JavaTimeModule())
            .build();

    static Stream<Arguments> deeds() {
        return Stream.of(
                arguments(NetworkFault.drop(CUT), "drop, tcp and udp"),
                arguments(
                        NetworkFault.of(
                                CUT,
                                new Scope(Scope.Protocols.TCP, Scope.Services.CONSUL),
                                new Effect.Latency(Duration.ofMillis(100), Duration.ZERO)),
                        "latency 100 ms, jitter 0 ms, tcp of consul"),
                arguments(new ProcessFault("n", Service.CONSUL, ProcessFault.Action.KILL), "SIGKILL"),
                arguments(new DiskFault("n", Service.CONSUL, DiskFault.Failure.FULL), "writes fail with ENOSPC"),
                arguments(ServiceFault.isolate("db").sparingChecks(), "drop, calls of tasks, but no health checks"),
                arguments(TaskPartition.drop(CUT), "drop, tcp and udp, tasks too"),
                arguments(new FullClientDisk("n"), "writes of allocations fail with ENOSPC"),
                arguments(new SealFault("n"), "vault operator seal"),
                arguments(new MachineFault("n"), "all its processes end at once"),
                arguments(new ClockFault("n", Duration.ofSeconds(2)), "its clock is 2000 ms ahead"),
                arguments(new OpenFilesFault("n", Agent.CONSUL), "its limit of open files is 0"),
                arguments(new CpuStarvationFault("n", Agent.NOMAD), "it runs for 10 ms in every 250 ms"));
    }

    @ParameterizedTest
    @MethodSource("deeds")
    void describesItsDeed(Fault fault, String deed) {
        assertThat(fault.deed()).isEqualTo(deed);
    }

    @Test
    void everyTypeHasAnExample() {
        assertThat(deeds().<Class<?>>map(example -> example.get()[0].getClass()))
                .containsAll(TypeNames.recordsBelow(Fault.class).toList());
    }

    /** Other programs may save faults in their own files. */
    @ParameterizedTest
    @MethodSource("deeds")
    void anyJsonMapperCanReadIt(Fault fault, String deed) throws JsonProcessingException {
        assertThat(MAPPER.readValue(MAPPER.writeValueAsString(fault), Fault.class))
                .isEqualTo(fault);
    }

    @ParameterizedTest
    @MethodSource("deeds")
    void refusesJsonWithoutAField(Fault fault, String deed) {
        for (RecordComponent field : fault.getClass().getRecordComponents()) {
            ObjectNode json = MAPPER.valueToTree(fault);
            json.remove(field.getName());

            assertThatThrownBy(() -> MAPPER.treeToValue(json, Fault.class))
                    .isInstanceOf(JsonProcessingException.class)
                    .hasMessageContaining("problem: " + field.getName());
        }
    }
}

package io.nonet.histories.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.histories.internal.history.Model;
import io.nonet.histories.internal.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Judges random histories of a correct register, and of one with a single fault that a later read reveals. */
class SimulatedRegisterTest {
    private enum Fault {
        NOTHING,
        LOST_WRITE,
        STALE_READ,
        DOUBLE_APPLY
    }

    @ParameterizedTest
    @EnumSource
    void findsOnlyInjectedFaults(Fault fault) {
        for (int seed = 0; seed < 100; seed++) {
            List<Operation> operations = new Simulation(new Random(seed)).run(fault);
            Judgement judged = TestingOperations.judge(Model.REGISTER, operations.toArray(Operation[]::new));
            assertThat(judged.ruling())
                    .as("seed %d", seed)
                    .isEqualTo(fault == Fault.NOTHING ? Ruling.OK : Ruling.VIOLATION);
            judged.windows().forEach(window -> assertThat(window.operations()).hasSizeLessThan(8));
        }
    }

    /** Rounds of concurrent operations, which take effect one after the other. No value is written twice. */
    private static final class Simulation {
        private final Random random;
        private final List<Operation> operations = new ArrayList<>();
        private final List<String> open = new ArrayList<>();
        private String value = "null";
        private int written;
        private long place = 1;

        Simulation(Random random) {
            this.random = random;
        }

        List<Operation> run(Fault fault) {
            for (int round = 0; round < 20; round++) {
                round();
            }
            inject(fault);
            for (int round = 0; round < 5; round++) {
                round();
            }
            return operations;
        }

        private void round() {
            int clients = 2 + random.nextInt(4);
            long start = place;
            place += 3L * clients;
            for (int client = 0; client < clients; client++) {
                operate("p" + client, start + client, start + 2L * clients + client);
            }
        }

        private void operate(String process, long invoked, long completed) {
            String next = Integer.toString(++written);
            switch (random.nextInt(5)) {
                case 0 -> {
                    operations.add(TestingOperations.ok(process, "write", next, invoked, completed));
                    value = next;
                }
                case 1 -> {
                    operations.add(
                            TestingOperations.ok(process, "cas", "[" + value + "," + next + "]", invoked, completed));
                    value = next;
                }
                case 2 -> {
                    operations.add(TestingOperations.info(process, "write", next, invoked));
                    open.add(next);
                }
                default -> {
                    if (!open.isEmpty() && random.nextBoolean()) {
                        value = open.remove(random.nextInt(open.size()));
                    }
                    operations.add(TestingOperations.ok(process, "read", value, invoked, completed));
                }
            }
        }

        /** While no other operation is in progress. */
        private void inject(Fault fault) {
            String before = "\"before\"";
            String after = "\"after\"";
            alone("write", before);
            alone("read", before);
            if (fault != Fault.NOTHING) {
                alone("write", after);
            }
            switch (fault) {
                case NOTHING -> value = before;
                case LOST_WRITE -> value = before;
                case DOUBLE_APPLY -> {
                    // After a read of the last write, the earlier write takes effect again.
                    alone("read", after);
                    value = before;
                }
                case STALE_READ -> {
                    value = after;
                    alone("read", before);
                }
            }
            alone("read", value);
        }

        private void alone(String function, String what) {
            operations.add(TestingOperations.ok("quiet", function, what, place, place + 1));
            place += 2;
        }
    }
}

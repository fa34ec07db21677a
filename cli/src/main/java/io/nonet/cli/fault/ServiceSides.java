package io.nonet.cli.fault;

import io.nonet.chaos.Fault;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.TaskOrder;
import io.nonet.cli.command.CliCommand.CommandOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Turns the sides of a network fault into a fault of calls, if one is a service; and has the option for that. */
final class ServiceSides extends CommandOptions {
    static final String HELP =
            "A side may be service:NAME, a job's service. The fault then hits the calls to it from the other side: a service, group:JOB/GROUP, a node, or '*' for all callers.";

    @Option(
            names = "--spare-checks",
            description =
                    "For a service: let its health checks pass, so that it stays listed although callers are hit.")
    private boolean sparesChecks;

    /** The faults between two sides; empty if neither has a service. */
    List<Fault> faults(FaultyCluster cluster, List<String> one, List<String> other, boolean oneWay, Effect effect) {
        if (Stream.concat(one.stream(), other.stream()).noneMatch(ServiceSides::isService)) {
            if (sparesChecks) {
                throw wrong("--spare-checks: expected with service:NAME");
            }
            return List.of();
        }
        Stream.of("--protocol", "--service", "--tasks").filter(this::isGiven).forEach(option -> {
            throw wrong(option + ": expected for a fault between nodes, not with service:NAME");
        });
        List<Fault> faults = new ArrayList<>();
        for (String first : one) {
            for (String second : other) {
                boolean isInOrder = oneWay || isService(second);
                callers(cluster, isInOrder ? first : second)
                        .forEach(from -> faults.add(
                                new ServiceFault(from, isInOrder ? second : first, effect, oneWay, sparesChecks)));
            }
        }
        return faults;
    }

    static boolean isService(String word) {
        return word.startsWith(TaskOrder.SERVICE);
    }

    private static List<String> callers(FaultyCluster cluster, String word) {
        return isService(word) || word.startsWith(TaskOrder.GROUP) || word.equals(TaskOrder.ANYONE)
                ? List.of(word)
                : cluster.nodeNames(word);
    }
}

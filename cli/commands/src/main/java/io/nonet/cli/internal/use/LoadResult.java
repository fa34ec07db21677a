package io.nonet.cli.internal.use;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.use.WriteLoad.Counts;
import io.nonet.client.internal.Json;
import io.nonet.support.internal.MessageText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a write load has reached.
 *
 * @param asked writes a second
 * @param ran how long writes were started
 */
record LoadResult(double asked, Duration ran, Counts counts) {
    /** Below this share of the rate, a load is not the one that was asked for. */
    private static final double ENOUGH = 0.95;

    private Duration length() {
        return ran.compareTo(counts.lastAnswer()) > 0 ? ran : counts.lastAnswer();
    }

    /** Acknowledged writes a second. */
    double reached() {
        return counts.acknowledged() * 1e9 / Math.max(1, length().toNanos());
    }

    /** Why the rate was not reached; empty if it was. */
    Optional<String> shortfall() {
        // With few writes, the rate depends on how their number was rounded.
        if (reached() >= ENOUGH * asked || (counts.failures() + counts.notSent() == 0 && counts.acknowledged() < 20)) {
            return Optional.empty();
        }
        return Optional.of("the load reached " + number(reached()) + " of " + number(asked) + " writes a second, since "
                + (counts.failures() > counts.notSent()
                        ? "writes failed"
                        : "the servers or this host did not keep up"));
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("acknowledged  " + MessageText.count(counts.acknowledged(), "write") + " in "
                + MessageText.seconds(length()) + ": " + number(reached()) + " a second, of " + number(asked)
                + " asked for");
        lines.add("failed        " + counts.failures()
                + (counts.failed().isEmpty()
                        ? ""
                        : counts.failed().entrySet().stream()
                                .map(reason -> reason.getKey() + ": " + reason.getValue())
                                .collect(Collectors.joining(", ", " (", ")"))));
        lines.add("not sent      " + counts.notSent()
                + (counts.notSent() == 0 ? "" : " (earlier writes still waited for their answers)"));
        if (counts.acknowledged() > 0) {
            lines.add(
                    "latency       median " + millis(0.5) + ", 99 % within " + millis(0.99) + ", longest " + millis(1));
        }
        lines.add("longest gap   " + MessageText.seconds(counts.longestGap()));
        return lines;
    }

    private String millis(double share) {
        return number(counts.millis(share).orElseThrow()) + " ms";
    }

    ObjectNode json() {
        ObjectNode json = Json.object()
                .put("seconds", length().toMillis() / 1000.0)
                .put("askedRate", asked)
                .put("reachedRate", Math.round(reached() * 100) / 100.0)
                .put("acknowledged", counts.acknowledged())
                .put("failed", counts.failures())
                .put("notSent", counts.notSent())
                .put("longestGapSeconds", counts.longestGap().toMillis() / 1000.0);
        counts.failed().forEach(json.putObject("failures")::put);
        json.putObject("latencyMillis")
                .put("median", counts.millis(0.5).orElse(null))
                .put("p99", counts.millis(0.99).orElse(null))
                .put("max", counts.millis(1).orElse(null));
        return json;
    }

    /** Formats a number with three digits, such as {@code 99.5} or {@code 1200}. */
    static String number(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
    }
}

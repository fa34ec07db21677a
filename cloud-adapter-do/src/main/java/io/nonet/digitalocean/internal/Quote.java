package io.nonet.digitalocean.internal;

import io.nonet.support.internal.MessageText;
import io.nonet.topology.Subnet;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A {@link LaunchPlan} that was checked against the DigitalOcean account, and its price in US dollars.
 *
 * @param image the slug of the image that the droplets boot from
 * @param range the range of the private network
 * @param lines one for each droplet size
 */
public record Quote(LaunchPlan plan, String image, Subnet range, List<Line> lines) {
    private static final BigDecimal SECONDS_PER_HOUR = new BigDecimal(3600);

    /** DigitalOcean's minimum charge for a droplet, even if it is deleted at once. */
    private static final BigDecimal MINIMUM_CHARGE = new BigDecimal("0.01");

    /** Several droplets of one size; the price is for one of them. */
    public record Line(int count, String size, BigDecimal priceHourly) {}

    public Quote {
        lines = List.copyOf(lines);
    }

    /** The price of all droplets for an hour. */
    public BigDecimal hourly() {
        return lines.stream()
                .map(line -> line.priceHourly().multiply(BigDecimal.valueOf(line.count())))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** The price of all droplets from launch to expiry, rounded up to the cent. Each costs at least the minimum charge. */
    public BigDecimal untilExpiry() {
        return cost(Duration.between(plan.run().started(), plan.expires()));
    }

    /** The most that the droplets cost in 30 days if nothing removes them. */
    public BigDecimal monthly() {
        return cost(Duration.ofDays(30));
    }

    /** What the droplets cost if this computer cannot remove them, as a sentence. */
    public String ifComputerIsOff() {
        return "If this host is off or offline then, they go on costing up to $" + monthly()
                + " a month, until Nonet next runs here with the token.";
    }

    /** The price if all droplets are deleted at once. */
    public BigDecimal minimum() {
        return cost(Duration.ZERO);
    }

    private BigDecimal cost(Duration life) {
        return cost(lines, life);
    }

    static BigDecimal cost(List<Line> lines, Duration life) {
        BigDecimal seconds = BigDecimal.valueOf(life.toSeconds());
        return lines.stream()
                .map(line -> line.priceHourly()
                        .multiply(seconds)
                        .divide(SECONDS_PER_HOUR, 6, RoundingMode.CEILING)
                        .max(MINIMUM_CHARGE)
                        .multiply(BigDecimal.valueOf(line.count())))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .setScale(2, RoundingMode.CEILING);
    }

    /** Returns a text such as {@code 9 droplets in sgp1 (6 × s-1vcpu-1gb, 3 × s-1vcpu-2gb): $0.10715 an hour}. */
    @Override
    public String toString() {
        int droplets = plan.topology().nodes().size();
        return MessageText.count(droplets, "droplet") + " in " + plan.region() + " ("
                + lines.stream().map(line -> line.count() + " × " + line.size()).collect(Collectors.joining(", "))
                + "): " + dollars(hourly()) + " an hour";
    }

    static String dollars(BigDecimal amount) {
        return "$" + amount.stripTrailingZeros().toPlainString();
    }
}

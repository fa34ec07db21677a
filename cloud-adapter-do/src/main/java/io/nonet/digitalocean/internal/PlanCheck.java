package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.api.ApiValue.Account;
import io.nonet.digitalocean.internal.api.ApiValue.Image;
import io.nonet.digitalocean.internal.api.ApiValue.Region;
import io.nonet.digitalocean.internal.api.ApiValue.Size;
import io.nonet.digitalocean.internal.api.ApiValue.Vpc;
import io.nonet.digitalocean.internal.api.DigitalOceanApi;
import io.nonet.topology.Subnet;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks a launch against the account's limits and prices, before anything is created. */
final class PlanCheck {
    /** The API calls that a launch and its removal need if nothing fails; tests allow them 50 each. */
    private static final int CALLS_NEEDED = 100;

    /** The Debian release of the machine image. */
    private static final int DEBIAN = 13;

    /** The number of /24 ranges from 10.64.0.0 to 10.127.255.0. DigitalOcean uses those from 10.229 up itself. */
    private static final int RANGES = 64 * 256;

    private PlanCheck() {}

    /** Checks everything that {@link DigitalOcean#check} promises, by six API calls that create nothing. */
    static Quote check(LaunchPlan plan, DigitalOceanApi api, Instant now) {
        if (plan.topology().offline()) {
            throw new EnvironmentUnusableException(
                    "A cluster of droplets cannot be offline.", "Launch it on Docker, or without --offline.");
        }
        if (!plan.expires().isAfter(now)) {
            throw new EnvironmentUnusableException(
                    "The run " + plan.run() + " expired at " + plan.expires() + ".",
                    "Launch a new one with a longer lifetime.");
        }
        Account account = api.account();
        requireUnlocked(account);
        requireCalls(api.callsLeft());
        requireRegion(plan, api.regions());
        List<Quote.Line> lines = lines(plan, api.sizes());
        requireDroplets(plan, account.dropletLimit(), api.countDroplets());
        String image = image(plan, api.distributions());
        Quote quote = new Quote(plan, image, range(plan, api.vpcs()), lines);
        requirePrice(plan, quote);
        return quote;
    }

    private static List<Quote.Line> lines(LaunchPlan plan, List<Size> sizes) {
        Map<String, Size> available = new LinkedHashMap<>();
        // The API leaves droplets with a GPU out of the list by tag, by which a launch follows its own.
        sizes.stream()
                .filter(size -> size.isIn(plan.region()) && !size.hasGpu())
                .forEach(size -> available.put(size.slug(), size));
        Map<String, Integer> counts = new LinkedHashMap<>();
        plan.topology().nodes().forEach(node -> counts.merge(plan.size(node.role()), 1, Integer::sum));
        List<Quote.Line> lines = new ArrayList<>();
        counts.forEach((slug, count) -> {
            Size size = available.get(slug);
            if (size == null) {
                boolean hasGpu =
                        sizes.stream().anyMatch(known -> known.slug().equals(slug) && known.isIn(plan.region()));
                throw new UnavailableChoiceException(
                        (hasGpu ? "size without a GPU in " : "size in ") + plan.region(), available.keySet(), slug);
            }
            lines.add(new Quote.Line(count, slug, size.priceHourly()));
        });
        return lines;
    }

    private static void requirePrice(LaunchPlan plan, Quote quote) {
        // For the smallest droplets, the minimum charge is higher than the price of an hour.
        boolean isMinimum = quote.minimum().compareTo(quote.hourly()) > 0;
        BigDecimal price = isMinimum ? quote.minimum() : quote.hourly();
        plan.maxCost().filter(max -> price.compareTo(max) > 0).ifPresent(max -> {
            throw new EnvironmentUnusableException(
                    quote + (isMinimum ? " but at least " + Quote.dollars(price) : "") + ", more than the allowed "
                            + Quote.dollars(max) + ".",
                    "Allow more, or choose smaller sizes or fewer nodes.");
        });
    }

    private static void requireUnlocked(Account account) {
        if (account.status().equals("locked")) {
            String reason = account.statusMessage().isEmpty() ? "no reason given" : account.statusMessage();
            throw new EnvironmentUnusableException(
                    "The account is locked: " + reason + ".",
                    "Contact DigitalOcean's support; a locked account cannot create droplets.");
        }
    }

    /** If a launch ran out of calls, its droplets could not be removed either. */
    private static void requireCalls(int left) {
        if (left < CALLS_NEEDED) {
            throw new EnvironmentUnusableException(
                    "The token has " + left + " API calls left this hour; a launch and its removal need up to "
                            + CALLS_NEEDED + ".",
                    "Wait, or use another token: all programs that use this one share its 5000 calls an hour.");
        }
    }

    private static void requireRegion(LaunchPlan plan, List<Region> regions) {
        List<String> available = regions.stream()
                .filter(Region::available)
                .map(Region::slug)
                .sorted()
                .toList();
        if (!available.contains(plan.region())) {
            throw new UnavailableChoiceException("region", available, plan.region());
        }
    }

    private static void requireDroplets(LaunchPlan plan, int limit, int used) {
        int needed = plan.topology().nodes().size();
        if (limit - used < needed) {
            throw new EnvironmentUnusableException(
                    "The account is limited to " + limit + " droplets and has " + used + "; " + needed
                            + " more are needed.",
                    (needed > 3 && limit - used >= 3 ? "Launch only three, with --layout three. Or delete" : "Delete")
                            + " some, or ask DigitalOcean for a higher limit (cloud.digitalocean.com, Settings).");
        }
    }

    /** The slug of the machine image's Debian release. DigitalOcean retires old images; then it is the oldest newer release. */
    private static String image(LaunchPlan plan, List<Image> images) {
        List<String> available = images.stream()
                .filter(image -> image.isIn(plan.region()))
                .map(Image::slug)
                .toList();
        return available.stream()
                .filter(slug -> debian(slug) >= DEBIAN)
                .min(Comparator.comparingInt(PlanCheck::debian))
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "There is no image of Debian " + DEBIAN + " or newer in " + plan.region()
                                + "; available images: " + String.join(", ", available) + ".",
                        "Choose another region."));
    }

    /** The release of a Debian image; -1 for other images. */
    private static int debian(String slug) {
        return slug.matches("debian-[0-9]{1,3}-x64") ? Integer.parseInt(slug.split("-", -1)[1]) : -1;
    }

    /** The range of the new VPC. Checks first that the region has a VPC already. */
    private static Subnet range(LaunchPlan plan, List<Vpc> vpcs) {
        if (vpcs.stream().noneMatch(vpc -> vpc.region().equals(plan.region()))) {
            throw new EnvironmentUnusableException(
                    "There is no VPC in " + plan.region()
                            + " yet. The first one becomes the region's default, which can never be deleted.",
                    "Create the default VPC first: doctl vpcs create --name default-" + plan.region() + " --region "
                            + plan.region() + ".");
        }
        return freeRange(plan, vpcs);
    }

    /** The topology's subnet, or else a free range. The search starts at a number made from the run's ID. */
    private static Subnet freeRange(LaunchPlan plan, List<Vpc> vpcs) {
        if (plan.topology().subnet().isPresent()) {
            Subnet wanted = plan.topology().subnet().get();
            overlapping(wanted, vpcs).ifPresent(vpc -> {
                throw new EnvironmentUnusableException(
                        "The subnet " + wanted + " overlaps " + vpc.ipRange() + " of VPC " + vpc.name() + ".",
                        "Choose another subnet, or leave it out, and Nonet picks a free one.");
            });
            return wanted;
        }
        int start = Math.floorMod(plan.run().toString().hashCode(), RANGES);
        return IntStream.range(start, start + RANGES)
                .map(number -> number % RANGES)
                .mapToObj(number -> Subnet.parse("10." + (64 + number / 256) + "." + number % 256 + ".0/24"))
                .filter(candidate -> overlapping(candidate, vpcs).isEmpty())
                .findFirst()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "The account's VPCs use all subnets from 10.64.0.0 to 10.127.255.0.",
                        "Delete an unused VPC, or choose a subnet outside this range."));
    }

    private static Optional<Vpc> overlapping(Subnet range, List<Vpc> vpcs) {
        return vpcs.stream().filter(vpc -> range.overlaps(vpc.ipRange())).findFirst();
    }
}

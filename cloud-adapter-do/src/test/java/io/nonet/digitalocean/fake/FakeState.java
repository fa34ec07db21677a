package io.nonet.digitalocean.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The account's resources, with the API's rules for creating and deleting them. */
final class FakeState {
    private static final int LONGEST_USER_DATA = 64 * 1024;
    private static final String DROPLET_NAME = "[a-zA-Z0-9]?[a-z0-9A-Z.\\-]*[a-z0-9A-Z]";
    private static final String PORTS = "[1-9][0-9]{0,4}(-[1-9][0-9]{0,4})?";

    /** How long a tag still counts a droplet that is gone. DigitalOcean promises no limit. */
    private static final Duration COUNTED_FOR = Duration.ofHours(1);

    /** An SSH key, a VPC or a firewall. */
    record Item(ObjectNode json, Instant created) {
        String text(String field) {
            return json.path(field).asText();
        }
    }

    final Map<String, Item> keys = new LinkedHashMap<>();
    final Map<String, Item> vpcs = new LinkedHashMap<>();
    final Map<String, Item> firewalls = new LinkedHashMap<>();
    final Map<Long, FakeDroplet> droplets = new LinkedHashMap<>();
    final Set<String> tags = new TreeSet<>();
    /** How long new droplets have a pending event, by their names. */
    final Map<String, Duration> pendingEvents = new HashMap<>();
    /** The names of droplets that no firewall ever protects. */
    final Set<String> unprotected = new HashSet<>();

    int dropletLimit = 25;
    String accountStatus = "active";
    /** Whether the API ignores requests to delete droplets. */
    boolean ignoresDeletions;
    /** The number of next actions that fail. */
    int failingActions;
    /** The number of all droplets that calls have created. */
    int dropletsCreated;

    private final Clock clock;
    private final FakeBehavior behavior;
    private final Hardware hardware;
    /** The VPCs that have a network on the hardware. */
    private final Set<String> networks = new HashSet<>();

    /** All droplets, also those that are gone. */
    private final List<FakeDroplet> counted = new ArrayList<>();

    private Duration ago = Duration.ZERO;
    private long next = 1000;

    FakeState(Clock clock, FakeBehavior behavior, Hardware hardware) {
        this.clock = clock;
        this.behavior = behavior;
        this.hardware = hardware;
    }

    Instant now() {
        return clock.instant().minus(ago);
    }

    /** Does something as if others had done it a month ago; this creates no networks on the hardware. */
    void inThePast(Runnable something) {
        ago = Duration.ofDays(30);
        something.run();
        ago = Duration.ZERO;
    }

    /** The items that lists contain. */
    List<JsonNode> listed(Map<String, Item> items) {
        return items.values().stream()
                .filter(item -> !item.created().plus(behavior.listedAfter()).isAfter(now()))
                .map(item -> (JsonNode) item.json())
                .toList();
    }

    List<FakeDroplet> existing() {
        droplets.values().removeIf(droplet -> droplet.isGone(now()) && !droplet.blocksVpc(now()));
        return droplets.values().stream()
                .filter(droplet -> !droplet.isGone(now()))
                .toList();
    }

    List<FakeDroplet> members(String vpc) {
        return droplets.values().stream()
                .filter(droplet -> droplet.vpc.equals(vpc) && droplet.isMember(now()))
                .toList();
    }

    private long number() {
        return next++;
    }

    private String uuid() {
        return "5a4981aa-9653-4bd1-bef5-" + String.format("%012d", number());
    }

    Answer createKey(JsonNode body) {
        String key = body.path("public_key").asText();
        if (!key.matches("(ssh|ecdsa)-\\S+ \\S+.*")
                || body.path("name").asText().isEmpty()) {
            return Answer.unprocessable("Key invalid, key should be of the format `type key [comment]`");
        }
        if (keys.values().stream().anyMatch(item -> item.text("public_key").equals(key))) {
            return Answer.unprocessable("SSH Key is already in use on your account");
        }
        long id = number();
        ObjectNode json = object().put("id", id)
                .put("name", body.path("name").asText())
                .put("fingerprint", fingerprint(key))
                .put("public_key", key);
        keys.put(Long.toString(id), new Item(json, now()));
        return wrapped(201, "ssh_key", json);
    }

    private static String fingerprint(String key) {
        try {
            return HexFormat.ofDelimiter(":")
                    .formatHex(MessageDigest.getInstance("MD5").digest(key.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JDK does not support MD5", e);
        }
    }

    /** The SSH key with an ID or fingerprint. */
    Optional<Item> key(String identifier) {
        return keys.values().stream()
                .filter(item -> item.text("id").equals(identifier)
                        || item.text("fingerprint").equals(identifier))
                .findFirst();
    }

    Answer createVpc(JsonNode body) {
        String name = body.path("name").asText();
        String region = body.path("region").asText();
        if (!name.matches("[a-zA-Z0-9.-]{1,255}") || !FakeCatalogue.REGIONS.contains(region)) {
            return Answer.unprocessable("name or region is invalid");
        }
        if (vpcs.values().stream().anyMatch(item -> item.text("name").equals(name))) {
            return Answer.unprocessable("a VPC with the same name already exists in your account");
        }
        String cidr = body.path("ip_range").asText("");
        if (cidr.isEmpty()) {
            cidr = IntStream.range(0, 16 * 16)
                    .mapToObj(number -> "10." + (100 + number / 16) + "." + number % 16 * 16 + ".0/20")
                    .filter(free -> !isTaken(FakeRange.parse(free).orElseThrow()))
                    .findFirst()
                    .orElseThrow();
        }
        Optional<FakeRange> range = FakeRange.parse(cidr);
        if (range.isEmpty()) {
            return Answer.unprocessable("ip_range must be a private network (RFC1918) between /16 and /28");
        }
        String id = uuid();
        if (isTaken(range.get()) || (ago.isZero() && !hasNetwork(id, cidr))) {
            return Answer.unprocessable("This range/size overlaps with another VPC network in your account");
        }
        boolean first =
                vpcs.values().stream().noneMatch(item -> item.text("region").equals(region));
        ObjectNode json = object().put("id", id)
                .put("urn", "do:vpc:" + id)
                .put("name", name)
                .put("description", body.path("description").asText(""))
                .put("region", region)
                .put("ip_range", cidr)
                .put("default", first)
                .put("created_at", now().toString());
        vpcs.put(id, new Item(json, now()));
        return wrapped(201, "vpc", json);
    }

    private boolean isTaken(FakeRange range) {
        return vpcs.values().stream()
                .flatMap(item -> FakeRange.parse(item.text("ip_range")).stream())
                .anyMatch(range::overlaps);
    }

    /** Returns whether the VPC has a network on the hardware; creates it if necessary, so VPCs of others get one with the first droplet. */
    private boolean hasNetwork(String vpc, String range) {
        return networks.contains(vpc) || (hardware.createNetwork(vpc, range) && networks.add(vpc));
    }

    Answer deleteVpc(String id) {
        Item vpc = vpcs.get(id);
        if (vpc == null) {
            return Answer.notFound();
        }
        if (vpc.json().path("default").asBoolean()) {
            return Answer.error(403, "forbidden", "Can not delete default VPCs");
        }
        if (droplets.values().stream().anyMatch(droplet -> droplet.vpc.equals(id) && droplet.blocksVpc(now()))) {
            return Answer.error(
                    behavior.inUseStatus(),
                    behavior.inUseStatus() == 403 ? "forbidden" : "conflict",
                    "Can not delete VPC with members");
        }
        if (networks.remove(id)) {
            hardware.removeNetwork(id);
        }
        vpcs.remove(id);
        return Answer.empty(204);
    }

    Answer createFirewall(JsonNode body) {
        return putFirewall(uuid(), body, 202);
    }

    /** Replaces all attributes, as the real API does. */
    Answer updateFirewall(String id, JsonNode body) {
        return firewalls.containsKey(id) ? putFirewall(id, body, 200) : Answer.notFound();
    }

    private Answer putFirewall(String id, JsonNode body, int status) {
        String name = body.path("name").asText();
        if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9.-]+")) {
            return Answer.badRequest(
                    "name must begin with a letter or digit, and hold letters, digits, periods and dashes");
        }
        if (body.path("inbound_rules").isEmpty() && body.path("outbound_rules").isEmpty()) {
            return Answer.badRequest("must have at least one rule");
        }
        String problem = Stream.concat(
                        problems(body.path("inbound_rules"), "sources"),
                        problems(body.path("outbound_rules"), "destinations"))
                .findFirst()
                .orElse("");
        if (!problem.isEmpty()) {
            return Answer.badRequest(problem);
        }
        if (Stream.of("inbound_rules", "outbound_rules")
                .flatMap(field -> items(body.path(field)).stream())
                .anyMatch(FakeState::hasWrongPorts)) {
            return Answer.unprocessable("You must specify a positive value for ports.");
        }
        for (JsonNode tag : body.path("tags")) {
            if (!tags.contains(tag.asText())) {
                return Answer.unprocessable("tag " + tag.asText() + " does not exist");
            }
        }
        if (firewalls.values().stream()
                .anyMatch(item ->
                        item.text("name").equals(name) && !item.text("id").equals(id))) {
            return Answer.error(409, "conflict", "duplicate name");
        }
        ObjectNode json = object().put("id", id)
                .put("name", name)
                .put("status", "waiting")
                .put("created_at", now().toString());
        json.putArray("pending_changes");
        for (String field : List.of("inbound_rules", "outbound_rules", "droplet_ids", "tags")) {
            json.putArray(field).addAll(items(body.path(field)));
        }
        firewalls.put(id, new Item(json, now()));
        updateFirewalls();
        return wrapped(status, "firewall", json);
    }

    /** Stricter than the API's description: "0" and "all" were refused (digitalocean/doctl, 247 and 278). */
    private static boolean hasWrongPorts(JsonNode rule) {
        return rule.path("protocol").asText().equals("icmp")
                ? rule.has("ports")
                : !rule.path("ports").isTextual()
                        || !rule.path("ports").asText().matches(PORTS);
    }

    private static Stream<String> problems(JsonNode rules, String target) {
        List<String> problems = new ArrayList<>();
        for (JsonNode rule : rules) {
            if (!rule.path("protocol").asText().matches("tcp|udp|icmp")) {
                problems.add("protocol must be tcp, udp or icmp");
            }
            if (!rule.path(target).isObject() || rule.path(target).isEmpty()) {
                problems.add(target + " must not be empty");
            }
        }
        return problems.stream();
    }

    /** Updates the status of all firewalls, and the list of droplets that they do not protect yet. */
    void updateFirewalls() {
        for (Item item : firewalls.values()) {
            ArrayNode changes = item.json().putArray("pending_changes");
            for (FakeDroplet droplet : existing()) {
                boolean assigned = items(item.json().path("tags")).stream()
                                .anyMatch(tag -> droplet.tags.contains(tag.asText()))
                        || items(item.json().path("droplet_ids")).stream().anyMatch(id -> id.asLong() == droplet.id);
                if (assigned && (unprotected.contains(droplet.name) || !droplet.isProtected(now()))) {
                    changes.addObject()
                            .put("droplet_id", droplet.id)
                            .put("removing", false)
                            .put("status", "waiting");
                }
            }
            // The status can be "succeeded" before the rules protect every droplet.
            boolean accepted = !item.created().plus(behavior.rulesAfter()).isAfter(now());
            item.json().put("status", accepted ? "succeeded" : "waiting");
        }
    }

    Answer createDroplets(JsonNode body) {
        boolean single = body.has("name");
        if (single && body.has("names")) {
            return Answer.unprocessable("expected either name or names");
        }
        List<String> names = new ArrayList<>();
        (single ? List.of(body.path("name")) : items(body.path("names"))).forEach(name -> names.add(name.asText()));
        ObjectNode order = body.isObject() ? body.deepCopy() : object();
        if (!order.has("region")) {
            Item vpc = vpcs.get(order.path("vpc_uuid").asText());
            order.put("region", vpc == null ? FakeCatalogue.REGIONS.get(0) : vpc.text("region"));
        }
        if (!order.hasNonNull("vpc_uuid")) {
            order.put("vpc_uuid", defaultVpc(order.path("region").asText()));
        }
        String problem = problem(order, names);
        if (!problem.isEmpty()) {
            return Answer.unprocessable(problem);
        }
        List<String> own =
                items(order.path("tags")).stream().map(JsonNode::asText).toList();
        tags.addAll(own);
        ObjectNode answer = object();
        ArrayNode list = object().putArray("droplets");
        ArrayNode actions = answer.putObject("links").putArray("actions");
        for (String name : names) {
            dropletsCreated++;
            FakeDroplet droplet = add(name, order, own, hardware);
            list.add(droplet.json(now()));
            actions.addObject()
                    .put("id", droplet.id)
                    .put("rel", "create")
                    .put("href", "https://api.digitalocean.com/v2/actions/" + droplet.id);
        }
        answer.set(single ? "droplet" : "droplets", single ? list.get(0) : list);
        return Answer.json(202, answer);
    }

    /** The region's default VPC; creates it if the region has no VPC. */
    private String defaultVpc(String region) {
        if (vpcs.values().stream().noneMatch(item -> item.text("region").equals(region))) {
            createVpc(object().put("name", "default-" + region).put("region", region));
        }
        return vpcs.values().stream()
                .filter(item -> item.text("region").equals(region)
                        && item.json().path("default").asBoolean())
                .map(item -> item.text("id"))
                .findFirst()
                .orElse("");
    }

    /** Why the API refuses to create droplets; empty if it does not. */
    private String problem(JsonNode order, List<String> names) {
        String region = order.path("region").asText();
        if (names.isEmpty() || names.size() > 10) {
            return "names must hold 1 to 10";
        }
        if (names.stream().anyMatch(name -> name.length() > 255 || !name.matches(DROPLET_NAME))) {
            return "Only valid hostname characters are allowed. (a-z, A-Z, 0-9, . and -)";
        }
        if (existing().size() + names.size() > dropletLimit) {
            return "creating this/these droplet(s) will exceed your droplet limit";
        }
        if (!FakeCatalogue.has(region, order.path("size").asText())) {
            return "Size is not available in this region.";
        }
        if (FakeCatalogue.find(order.path("image")).isEmpty()) {
            return "You specified an invalid image for Droplet creation.";
        }
        for (JsonNode key : order.path("ssh_keys")) {
            if (key(key.asText()).isEmpty()) {
                return key.asText() + " are invalid key identifiers for Droplet creation.";
            }
        }
        if (items(order.path("tags")).stream().anyMatch(tag -> !isTag(tag.asText()))) {
            return "tags may only contain letters, numbers, colons, dashes and underscores";
        }
        Item vpc = vpcs.get(order.path("vpc_uuid").asText());
        if (vpc == null || !vpc.text("region").equals(region) || !hasNetwork(vpc.text("id"), vpc.text("ip_range"))) {
            return "VPC does not exist in this region";
        }
        return order.path("user_data").asText().getBytes(UTF_8).length > LONGEST_USER_DATA
                ? "user_data is too long"
                : "";
    }

    /** Adds a droplet of somebody else, without a machine. */
    void addForeign(String name, ObjectNode order, List<String> own) {
        add(name, order.put("image", "debian-12-x64"), own, Hardware.NONE);
    }

    private FakeDroplet add(String name, ObjectNode order, List<String> own, Hardware hardware) {
        String vpc = order.path("vpc_uuid").asText();
        Item network = vpcs.get(vpc);
        FakeRange range = FakeRange.parse(network == null ? "10.120.0.0/20" : network.text("ip_range"))
                .orElseThrow();
        String address = IntStream.range(0, range.hosts())
                .mapToObj(range::address)
                .filter(free -> droplets.values().stream()
                        .noneMatch(droplet -> droplet.vpc.equals(vpc) && droplet.privateAddress.equals(free)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No address of " + range + " is free"));
        List<String> publicKeys = items(order.path("ssh_keys")).stream()
                .flatMap(key -> key(key.asText()).stream())
                .map(item -> item.text("public_key"))
                .toList();
        long id = number();
        DropletMachine machine = (behavior.failing().contains(name) ? Hardware.NONE : hardware)
                .create(new Hardware.Order(
                        id,
                        name,
                        vpc,
                        address,
                        publicKeys,
                        order.path("user_data").asText()));
        Duration pendingFor = pendingEvents.getOrDefault(name, Duration.ZERO);
        FakeDroplet droplet = new FakeDroplet(id, name, vpc, order, own, now(), behavior, pendingFor, address, machine);
        droplets.put(id, droplet);
        counted.add(droplet);
        return droplet;
    }

    Answer act(FakeDroplet droplet, String type) {
        Optional<PowerAction> action = PowerAction.of(type);
        if (action.isEmpty()) {
            return Answer.unprocessable("The action " + type + " is not one that this fake has.");
        }
        if (droplet.hasPendingEvent(now())) {
            return Answer.unprocessable("Droplet already has a pending event.");
        }
        boolean fails = failingActions > 0;
        failingActions -= fails ? 1 : 0;
        FakeDroplet.Action started = droplet.act(number(), action.get(), now(), fails);
        return wrapped(201, "action", droplet.json(started, now()));
    }

    /** Deletes droplets; answers with an error if one has a pending event, and so cannot be deleted. */
    Answer delete(List<FakeDroplet> unwanted) {
        boolean all = true;
        for (FakeDroplet droplet : unwanted) {
            if (droplet.hasPendingEvent(now())) {
                all = false;
            } else if (!ignoresDeletions) {
                droplet.delete(now());
            }
        }
        return all ? Answer.empty(204) : Answer.unprocessable("Droplet already has a pending event.");
    }

    Answer createTag(JsonNode body) {
        String name = body.path("name").asText();
        if (!isTag(name)) {
            return Answer.invalidTag("name is invalid: only letters, numbers, colons, dashes and underscores");
        }
        tags.add(name);
        return wrapped(201, "tag", tag(name));
    }

    private static boolean isTag(String name) {
        return name.matches("[a-zA-Z0-9_:-]{1,255}");
    }

    ObjectNode tag(String name) {
        List<FakeDroplet> tagged = counted.stream()
                .filter(droplet -> !droplet.isGone(now().minus(COUNTED_FOR)))
                .filter(droplet -> droplet.tags.contains(name))
                .toList();
        ObjectNode json = object().put("name", name);
        ObjectNode resources = json.putObject("resources").put("count", tagged.size());
        ObjectNode ofDroplets = resources.putObject("droplets").put("count", tagged.size());
        if (!tagged.isEmpty()) {
            String last = "https://api.digitalocean.com/v2/droplets/" + tagged.get(tagged.size() - 1).id;
            resources.put("last_tagged_uri", last);
            ofDroplets.put("last_tagged_uri", last);
        }
        return json;
    }

    /** Deletes a tag, and returns whether it existed. */
    boolean removeTag(String name) {
        counted.forEach(droplet -> droplet.tags.remove(name));
        return tags.remove(name);
    }

    /** All resources, one line for each. */
    Set<String> everything() {
        Set<String> all = new LinkedHashSet<>();
        existing().forEach(droplet -> all.add("droplet " + droplet.name + " " + droplet.id));
        keys.values().forEach(item -> all.add("key " + item.text("name")));
        vpcs.values().forEach(item -> all.add("vpc " + item.text("name")));
        firewalls.values().forEach(item -> all.add("firewall " + item.text("name")));
        tags.forEach(tag -> all.add("tag " + tag));
        return all;
    }

    static Answer wrapped(int status, String field, JsonNode json) {
        return Answer.json(status, object().set(field, json));
    }

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static List<JsonNode> items(JsonNode array) {
        List<JsonNode> items = new ArrayList<>();
        array.forEach(items::add);
        return items;
    }
}

package io.nonet.digitalocean.internal.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.digitalocean.internal.api.ApiValue.Account;
import io.nonet.digitalocean.internal.api.ApiValue.Action;
import io.nonet.digitalocean.internal.api.ApiValue.Droplet;
import io.nonet.digitalocean.internal.api.ApiValue.Firewall;
import io.nonet.digitalocean.internal.api.ApiValue.Image;
import io.nonet.digitalocean.internal.api.ApiValue.Region;
import io.nonet.digitalocean.internal.api.ApiValue.Size;
import io.nonet.digitalocean.internal.api.ApiValue.SshKey;
import io.nonet.digitalocean.internal.api.ApiValue.Tag;
import io.nonet.digitalocean.internal.api.ApiValue.Vpc;
import io.nonet.digitalocean.internal.api.Exchange.Call;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import io.nonet.digitalocean.internal.api.Pauses.Retries;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The API calls that Nonet needs.
 *
 * <p>Lists contain all pages. Calls that read or delete are repeated for up to {@link Pauses.Retries#LIMIT}, unless the method's name
 * ends with {@code Once}. Those that delete return whether the resource existed. Calls that create something are made once; before
 * repeating one, the caller has to check whether the resource exists. No more than four calls are made a second. Every method throws
 * {@link DigitalOceanException}. Safe for use by several threads.
 */
public final class DigitalOceanApi {
    private static final String PATH = "[A-Za-z0-9/_.~?&=%:+,-]+";

    /** The API reports all ports as "0", but has refused that in requests (digitalocean/doctl, issue 247). */
    private static final String ALL_PORTS = "1-65535";

    private final Exchange exchange;
    private final Throttle throttle;
    private final Pauses beforeRetries;

    private volatile int callsLeft = Integer.MAX_VALUE;

    public DigitalOceanApi(Exchange exchange, Pauses pauses) {
        this(exchange, new Throttle(pauses), pauses);
    }

    private DigitalOceanApi(Exchange exchange, Throttle throttle, Pauses beforeRetries) {
        this.exchange = exchange;
        this.throttle = throttle;
        this.beforeRetries = beforeRetries;
    }

    /** The same API with other pauses before it repeats a call. The calls of both count together for the rate. */
    public DigitalOceanApi waitingBy(Pauses pauses) {
        return new DigitalOceanApi(exchange, throttle, pauses);
    }

    /** The number of calls that the token has left this hour; the largest number if no answer has said it yet. */
    public int callsLeft() {
        return callsLeft;
    }

    public Account account() {
        return object(Call.get("/v2/account"), "account", Account.class);
    }

    public List<Region> regions() {
        return allPages("/v2/regions", "regions", Region.class);
    }

    public List<Size> sizes() {
        return allPages("/v2/sizes", "sizes", Size.class);
    }

    public List<Image> distributions() {
        return allPages("/v2/images?type=distribution", "images", Image.class);
    }

    public int countDroplets() {
        Call call = Call.get("/v2/droplets?per_page=1");
        return repeat(() -> {
            Reply reply = once(call);
            JsonNode total = reply.json().path("meta").path("total");
            if (!total.canConvertToInt()) {
                throw DigitalOceanException.unexpected(call, "meta.total", reply);
            }
            return total.intValue();
        });
    }

    /** The droplets with a tag, except those with a GPU; empty if the tag does not exist. */
    public List<Droplet> droplets(String tag) {
        return allPagesOrEmpty("/v2/droplets?tag_name=" + encoded(tag), "droplets", Droplet.class);
    }

    /** Does the same, and hands on each page before it asks for the next. */
    public void listDropletsOnce(String tag, Consumer<Droplet> found) {
        forEachPage(
                "/v2/droplets?tag_name=" + encoded(tag),
                call -> orIfNotFound("", () -> readPage(call, "droplets", Droplet.class, found)));
    }

    /** Does the same for droplets with a GPU, which the API cannot list by a tag. */
    public void listGpuDropletsOnce(String tag, Consumer<Droplet> found) {
        listGpuDropletsOnce(droplet -> {
            if (droplet.tags().contains(tag)) {
                found.accept(droplet);
            }
        });
    }

    private void listGpuDropletsOnce(Consumer<Droplet> found) {
        forEachPage("/v2/droplets?type=gpus", call -> readPage(call, "droplets", Droplet.class, found));
    }

    /** All droplets of the account. Those with a GPU are missing if their list fails, which must not hide the others. */
    public List<Droplet> droplets() {
        List<Droplet> all = new ArrayList<>(allPages("/v2/droplets", "droplets", Droplet.class));
        try {
            listGpuDropletsOnce(all::add);
        } catch (DigitalOceanException e) {
            // Their runs are still found by their VPCs.
        }
        return all;
    }

    /** Whether a droplet has this tag, with or without a GPU. */
    public boolean hasDropletsOnce(String tag) {
        Call call = Call.get("/v2/droplets?per_page=1&tag_name=" + encoded(tag));
        List<Droplet> found =
                orIfNotFound(new ArrayList<>(), () -> readAll(call, once(call), "droplets", Droplet.class));
        try {
            if (found.isEmpty()) {
                listGpuDropletsOnce(tag, found::add);
            }
        } catch (DigitalOceanException e) {
            // An account that may not list GPUs has none.
            if (e.isTransient()) {
                throw e;
            }
        }
        return !found.isEmpty();
    }

    /** Creates droplets. They are {@code new}, and have no addresses yet. */
    public List<Droplet> createDroplets(DropletOrder order) {
        Call call = Call.post("/v2/droplets", order.json());
        return readAll(call, once(call), "droplets", Droplet.class);
    }

    /** Requests the deletion of a droplet, which takes a while. For a new droplet, the API may refuse or ignore the request. */
    public void deleteDropletOnce(long id) {
        deleteOnce("/v2/droplets/" + id);
    }

    /** Returns a droplet; the API may not find a new one for a while. */
    public Droplet droplet(long id) {
        return object(Call.get("/v2/droplets/" + id), "droplet", Droplet.class);
    }

    /** Starts an action on a droplet, such as {@code power_off}. The API refuses it while another one is in progress there. */
    public Action act(long droplet, String type) {
        ObjectNode body = Json.object().put("type", type);
        return object(Call.post("/v2/droplets/" + droplet + "/actions", body), "action", Action.class);
    }

    public Action action(long id) {
        return object(Call.get("/v2/actions/" + id), "action", Action.class);
    }

    /** The actions on a droplet, newest first; empty while the API does not find a new droplet. */
    public List<Action> actions(long droplet) {
        return allPagesOrEmpty("/v2/droplets/" + droplet + "/actions", "actions", Action.class);
    }

    /** The account's SSH keys; the API allows this call ten times a minute. */
    public List<SshKey> keys() {
        return allPages("/v2/account/keys", "ssh_keys", SshKey.class);
    }

    /** Uploads a public SSH key, in the one line that OpenSSH writes. */
    public SshKey createKey(String name, String publicKey) {
        if (publicKey.contains("PRIVATE KEY")) {
            throw new IllegalArgumentException("Private keys must not be sent to the API");
        }
        ObjectNode body = Json.object().put("name", name).put("public_key", publicKey);
        return object(Call.post("/v2/account/keys", body), "ssh_key", SshKey.class);
    }

    public boolean deleteKey(long id) {
        return delete("/v2/account/keys/" + id);
    }

    public List<Vpc> vpcs() {
        return allPages("/v2/vpcs", "vpcs", Vpc.class);
    }

    public Vpc createVpc(String name, String region, String ipRange) {
        ObjectNode body = Json.object().put("name", name).put("region", region).put("ip_range", ipRange);
        return object(Call.post("/v2/vpcs", body), "vpc", Vpc.class);
    }

    /** The members of a VPC; empty if the VPC does not exist. */
    public List<Vpc.Member> members(String vpc) {
        return allPagesOrEmpty("/v2/vpcs/" + vpc + "/members", "members", Vpc.Member.class);
    }

    /** While the VPC has members, the call fails with {@link DigitalOceanException#isInUse}. */
    public boolean deleteVpc(String id) {
        return delete("/v2/vpcs/" + id);
    }

    public List<Firewall> firewalls() {
        return allPages("/v2/firewalls", "firewalls", Firewall.class);
    }

    /** A firewall's current state. The API may not find a new one by its ID for a while; it is waiting then. */
    public Firewall firewall(Firewall created) {
        Call call = Call.get("/v2/firewalls/" + created.id());
        Firewall waiting = new Firewall(created.id(), created.name(), "waiting", List.of());
        return orIfNotFound(waiting, () -> object(call, "firewall", Firewall.class));
    }

    /**
     * Creates a firewall for all droplets with a tag. It allows SSH connections from one address, all traffic between these droplets,
     * and all outgoing traffic.
     *
     * @param operator the address that may connect by SSH, in CIDR notation
     */
    public Firewall createFirewall(String name, String tag, String operator) {
        return object(Call.post("/v2/firewalls", firewall(name, tag, operator)), "firewall", Firewall.class);
    }

    /** Replaces all rules of a firewall by those of {@link #createFirewall}. */
    public void updateFirewall(Firewall firewall, String tag, String operator) {
        Call call = Call.put("/v2/firewalls/" + firewall.id(), firewall(firewall.name(), tag, operator));
        object(call, "firewall", Firewall.class);
    }

    private static ObjectNode firewall(String name, String tag, String operator) {
        ObjectNode body = Json.object().put("name", name);
        ArrayNode inbound = body.putArray("inbound_rules");
        ArrayNode outbound = body.putArray("outbound_rules");
        addRule(inbound, "tcp", "22", "sources", "addresses", operator);
        for (String protocol : List.of("tcp", "udp", "icmp")) {
            addRule(inbound, protocol, ALL_PORTS, "sources", "tags", tag);
            addRule(outbound, protocol, ALL_PORTS, "destinations", "addresses", "0.0.0.0/0", "::/0");
        }
        body.putArray("tags").add(tag);
        return body;
    }

    private static void addRule(
            ArrayNode rules, String protocol, String ports, String peers, String kind, String... values) {
        ObjectNode rule = rules.addObject().put("protocol", protocol);
        // The API has refused a rule for ICMP with ports (digitalocean/doctl, pull request 278).
        if (!protocol.equals("icmp")) {
            rule.put("ports", ports);
        }
        List.of(values).forEach(rule.putObject(peers).putArray(kind)::add);
    }

    public boolean deleteFirewall(String id) {
        return delete("/v2/firewalls/" + id);
    }

    public List<Tag> tags() {
        return allPages("/v2/tags", "tags", Tag.class);
    }

    /** Creates a tag; returns it, too, if it exists already. */
    public Tag createTag(String name) {
        return object(Call.post("/v2/tags", Json.object().put("name", name)), "tag", Tag.class);
    }

    public boolean deleteTag(String name) {
        return delete("/v2/tags/" + encoded(name));
    }

    /** Does the same by one attempt, for a tag that somebody may start to use before a second one. */
    public boolean deleteTagOnce(String name) {
        return deleteOnce("/v2/tags/" + encoded(name));
    }

    private <T> T object(Call call, String field, Class<T> type) {
        Supplier<T> attempt = () -> {
            Reply reply = once(call);
            JsonNode node = reply.json().path(field);
            if (!node.isObject()) {
                throw DigitalOceanException.unexpected(call, "an object with " + field, reply);
            }
            return convert(call, reply, node, type);
        };
        return call.method().equals("POST") ? attempt.get() : repeat(attempt);
    }

    /** Gets all pages of a list, and returns the content of their arrays {@code field}. */
    private <T> List<T> allPages(String path, String field, Class<T> type) {
        List<T> all = new ArrayList<>();
        forEachPage(path, call -> repeat(() -> readPage(call, field, type, all::add)));
        return List.copyOf(all);
    }

    /** @param read makes the call for a page, and returns the path of the next */
    private static void forEachPage(String path, Function<Call, String> read) {
        Set<String> seen = new HashSet<>();
        String page = path + (path.contains("?") ? "&" : "?") + "per_page=200";
        while (!page.isEmpty() && seen.add(page)) {
            page = read.apply(Call.get(page));
        }
    }

    private <T> String readPage(Call call, String field, Class<T> type, Consumer<T> found) {
        Reply reply = once(call);
        String next = nextPage(call, reply);
        readAll(call, reply, field, type).forEach(found);
        return next;
    }

    /** Does the same; empty if the resource does not exist. */
    private <T> List<T> allPagesOrEmpty(String path, String field, Class<T> type) {
        return orIfNotFound(List.of(), () -> allPages(path, field, type));
    }

    private boolean delete(String path) {
        return repeat(() -> deleteOnce(path));
    }

    private boolean deleteOnce(String path) {
        Call call = Call.delete(path);
        return orIfNotFound(false, () -> {
            Reply reply = once(call);
            if (!reply.body().isBlank()) {
                throw DigitalOceanException.unexpected(call, "an empty answer", reply);
            }
            return true;
        });
    }

    /** Makes a call; returns the other value if the resource does not exist, or not yet. */
    private static <T> T orIfNotFound(T other, Supplier<T> call) {
        try {
            return call.get();
        } catch (DigitalOceanException e) {
            if (e.isNotFound()) {
                return other;
            }
            throw e;
        }
    }

    private <T> T repeat(Supplier<T> attempt) {
        Retries retries = new Retries(beforeRetries);
        while (true) {
            try {
                return attempt.get();
            } catch (DigitalOceanException e) {
                retries.await(e);
            }
        }
    }

    private Reply once(Call call) {
        throttle.awaitTurn();
        Reply reply;
        try {
            reply = exchange.send(call);
        } catch (IOException e) {
            throw DigitalOceanException.unanswered(call, e);
        } finally {
            throttle.callEnded();
        }
        reply.number("ratelimit-remaining").ifPresent(left -> callsLeft = left);
        if (reply.status() / 100 != 2) {
            throw DigitalOceanException.refused(call, reply);
        }
        return reply;
    }

    /** The path of the next page; empty on the last. Leaves out the host, so that the token is sent to no other server. */
    private static String nextPage(Call call, Reply reply) {
        String url = reply.json().path("links").path("pages").path("next").asText("");
        if (url.isEmpty()) {
            return "";
        }
        // Appended to the API's address, a path without the slash at its start could change the host.
        int version = url.indexOf("/v2/");
        if (version < 0 || !url.substring(version).matches(PATH)) {
            throw DigitalOceanException.unexpected(call, "a next page below /v2/", reply);
        }
        return url.substring(version);
    }

    private static <T> List<T> readAll(Call call, Reply reply, String field, Class<T> type) {
        JsonNode answer = reply.json();
        JsonNode node = answer.path(field);
        if (!node.isArray() && !isEmptyList(answer, node)) {
            throw DigitalOceanException.unexpected(call, "an object with a list of " + field, reply);
        }
        List<T> items = new ArrayList<>();
        for (JsonNode item : node) {
            if (!item.isNull()) {
                items.add(convert(call, reply, item, type));
            }
        }
        return items;
    }

    /**
     * The API's description lets an empty list be null, or absent. Any other JSON lacks the list, too, and must not be taken for an account
     * without droplets, so the rest of the answer has to agree.
     */
    private static boolean isEmptyList(JsonNode answer, JsonNode list) {
        boolean isAbsent = list.isMissingNode() && (answer.has("meta") || answer.has("links"));
        return (list.isNull() || isAbsent) && answer.path("meta").path("total").asInt(0) == 0;
    }

    private static <T> T convert(Call call, Reply reply, JsonNode node, Class<T> type) {
        try {
            return Json.convert(node, type);
        } catch (IllegalArgumentException e) {
            throw DigitalOceanException.unexpected(call, "a " + type.getSimpleName(), reply);
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    /**
     * Droplets to create by one call. They differ only in their names.
     *
     * @param names 1 to {@link #MAX_NAMES}
     * @param userData a script that each runs at its first boot, or empty. It must not contain secrets, since all processes on the
     *     droplet can always read it.
     */
    public record DropletOrder(
            List<String> names,
            String region,
            String size,
            String image,
            long sshKey,
            String vpc,
            List<String> tags,
            String userData) {
        /** The API's limit. */
        public static final int MAX_NAMES = 10;

        /** Features that cost money, allow other connections, or install packages during the set-up. */
        private static final List<String> UNWANTED = List.of("with_droplet_agent", "monitoring", "backups", "ipv6");

        ObjectNode json() {
            ObjectNode json = Json.object();
            names.forEach(json.putArray("names")::add);
            json.put("region", region).put("size", size).put("image", image);
            json.putArray("ssh_keys").add(sshKey);
            json.put("vpc_uuid", vpc);
            tags.forEach(json.putArray("tags")::add);
            json.put("user_data", userData);
            UNWANTED.forEach(feature -> json.put(feature, false));
            return json;
        }
    }
}

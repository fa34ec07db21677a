package io.nonet.digitalocean.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Answers each call of the API. */
final class FakeRoutes {
    private static final String BASE = "https://api.digitalocean.com";

    private final FakeState state;
    private final FakeBehavior behavior;

    FakeRoutes(FakeState state, FakeBehavior behavior) {
        this.state = state;
        this.behavior = behavior;
    }

    /** A received call, with decoded path and query. */
    record Request(String method, String path, Map<String, String> query, JsonNode body) {
        static Request of(String method, String target, JsonNode body) {
            int mark = target.indexOf('?');
            String path = URLDecoder.decode(mark < 0 ? target : target.substring(0, mark), StandardCharsets.UTF_8);
            Map<String, String> query = new LinkedHashMap<>();
            for (String pair :
                    mark < 0 ? new String[0] : target.substring(mark + 1).split("&")) {
                String[] parts = pair.split("=", 2);
                query.put(parts[0], URLDecoder.decode(parts.length > 1 ? parts[1] : "", StandardCharsets.UTF_8));
            }
            return new Request(method, path, query, body);
        }

        /** The part of the path that follows the prefix, up to the next slash; empty if the path does not start with the prefix. */
        String id(String prefix) {
            return path.startsWith(prefix) ? path.substring(prefix.length()).replaceFirst("/.*", "") : "";
        }

        /** A number in the query, or the default if it is missing; 0 if it is invalid. */
        int number(String name, int byDefault) {
            String text = query.getOrDefault(name, Integer.toString(byDefault));
            return text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
        }
    }

    Answer answer(Request request) {
        if (request.path().startsWith("/v2/firewalls")) {
            state.updateFirewalls();
        }
        return switch (request.method()) {
            case "GET" -> get(request);
            case "POST" -> post(request);
            case "PUT" -> state.updateFirewall(request.id("/v2/firewalls/"), request.body());
            case "DELETE" -> delete(request);
            default -> Answer.error(405, "method_not_allowed", "Not allowed");
        };
    }

    private Answer get(Request request) {
        return switch (request.path()) {
            case "/v2/account" -> account();
            case "/v2/regions" -> list(request, "regions", FakeCatalogue.regions());
            case "/v2/sizes" -> list(request, "sizes", FakeCatalogue.sizes());
            case "/v2/images" -> list(request, "images", FakeCatalogue.images());
            case "/v2/account/keys" -> list(request, "ssh_keys", state.listed(state.keys));
            case "/v2/vpcs" -> list(request, "vpcs", state.listed(state.vpcs));
            case "/v2/firewalls" -> list(request, "firewalls", state.listed(state.firewalls));
            case "/v2/tags" ->
                list(
                        request,
                        "tags",
                        state.tags.stream()
                                .map(tag -> (JsonNode) state.tag(tag))
                                .toList());
            case "/v2/droplets" -> droplets(request);
            default -> getOne(request);
        };
    }

    private Answer getOne(Request request) {
        String path = request.path();
        if (path.matches("/v2/vpcs/[^/]+/members")) {
            return list(
                    request,
                    "members",
                    state.members(request.id("/v2/vpcs/")).stream()
                            .map(droplet -> (JsonNode) FakeState.object()
                                    .put("urn", "do:droplet:" + droplet.id)
                                    .put("name", droplet.name)
                                    .put("created_at", state.now().toString()))
                            .toList());
        }
        if (path.matches("/v2/vpcs/[^/]+")) {
            return one("vpc", Optional.ofNullable(state.vpcs.get(request.id("/v2/vpcs/"))));
        }
        if (path.matches("/v2/firewalls/[^/]+")) {
            return one("firewall", Optional.ofNullable(state.firewalls.get(request.id("/v2/firewalls/"))));
        }
        if (path.matches("/v2/account/keys/[^/]+")) {
            return one("ssh_key", state.key(request.id("/v2/account/keys/")));
        }
        String tag = request.id("/v2/tags/");
        if (state.tags.contains(tag)) {
            return FakeState.wrapped(200, "tag", state.tag(tag));
        }
        Optional<FakeDroplet> droplet = droplet(request);
        if (path.matches("/v2/droplets/[0-9]+")) {
            return droplet.map(found -> FakeState.wrapped(200, "droplet", found.json(state.now())))
                    .orElseGet(Answer::notFound);
        }
        if (path.matches("/v2/droplets/[0-9]+/actions")) {
            return droplet.map(found -> list(request, "actions", List.copyOf(found.actions(state.now()))))
                    .orElseGet(Answer::notFound);
        }
        String action = request.id("/v2/actions/");
        return state.existing().stream()
                .flatMap(found -> found.actions(state.now()).stream())
                .filter(known -> known.path("id").asText().equals(action))
                .findFirst()
                .map(known -> FakeState.wrapped(200, "action", known))
                .orElseGet(Answer::notFound);
    }

    private static Answer one(String field, Optional<FakeState.Item> item) {
        return item.map(found -> FakeState.wrapped(200, field, found.json())).orElseGet(Answer::notFound);
    }

    /** The droplet in the path; empty while a new one cannot be found. */
    private Optional<FakeDroplet> droplet(Request request) {
        String id = request.id("/v2/droplets/");
        return state.existing().stream()
                .filter(found -> Long.toString(found.id).equals(id) && found.isFound(state.now()))
                .findFirst();
    }

    private Answer droplets(Request request) {
        String tag = request.query().get("tag_name");
        String name = request.query().get("name");
        boolean gpus = request.query().getOrDefault("type", "droplets").equals("gpus");
        if (tag != null && (name != null || request.query().containsKey("type"))) {
            return Answer.badRequest("tag_name cannot be combined with name or type");
        }
        return list(
                request,
                "droplets",
                state.existing().stream()
                        .filter(droplet -> droplet.isListed(state.now()))
                        .filter(droplet -> tag == null || droplet.tags.contains(tag))
                        .filter(droplet -> name == null || droplet.name.equals(name))
                        .filter(droplet -> droplet.order.path("size").asText().startsWith("gpu") == gpus)
                        .map(droplet -> (JsonNode) droplet.json(state.now()))
                        .toList());
    }

    private Answer account() {
        ObjectNode account = FakeState.object()
                .put("droplet_limit", state.dropletLimit)
                .put("floating_ip_limit", 3)
                .put("email", "somebody@example.com")
                .put("name", "Somebody")
                .put("uuid", "b6fr89dbf6d9156cace5f3c78dc9851d957381ef")
                .put("email_verified", true)
                .put("status", state.accountStatus)
                .put("status_message", "");
        return FakeState.wrapped(200, "account", account);
    }

    private Answer post(Request request) {
        if (!request.body().isObject()) {
            return Answer.badRequest("error parsing request body");
        }
        return switch (request.path()) {
            case "/v2/account/keys" -> state.createKey(request.body());
            case "/v2/vpcs" -> state.createVpc(request.body());
            case "/v2/firewalls" -> state.createFirewall(request.body());
            case "/v2/droplets" -> state.createDroplets(request.body());
            case "/v2/tags" -> state.createTag(request.body());
            default ->
                request.path().endsWith("/actions")
                        ? droplet(request)
                                .map(found -> state.act(
                                        found, request.body().path("type").asText()))
                                .orElseGet(Answer::notFound)
                        : Answer.notFound();
        };
    }

    private Answer delete(Request request) {
        String path = request.path();
        if (path.equals("/v2/droplets")) {
            String tag = request.query().getOrDefault("tag_name", "");
            return tag.isEmpty()
                    ? Answer.unprocessable("tag_name is missing")
                    : state.delete(state.existing().stream()
                            .filter(droplet -> droplet.tags.contains(tag))
                            .toList());
        }
        if (path.startsWith("/v2/droplets/")) {
            List<FakeDroplet> found = state.existing().stream()
                    .filter(droplet -> Long.toString(droplet.id).equals(request.id("/v2/droplets/")))
                    .toList();
            return found.isEmpty() ? Answer.notFound() : state.delete(found);
        }
        if (path.startsWith("/v2/vpcs/")) {
            return state.deleteVpc(request.id("/v2/vpcs/"));
        }
        boolean existed = state.key(request.id("/v2/account/keys/"))
                        .map(key -> state.keys.values().remove(key))
                        .orElse(false)
                || state.firewalls.remove(request.id("/v2/firewalls/")) != null
                || state.removeTag(request.id("/v2/tags/"));
        return existed ? Answer.empty(204) : Answer.notFound();
    }

    private Answer list(Request request, String field, List<JsonNode> all) {
        int perPage = request.number("per_page", 20);
        int page = request.number("page", 1);
        if (perPage < 1 || perPage > 200 || page < 1) {
            return Answer.badRequest("expected per_page from 1 to 200, and page from 1");
        }
        int size = Math.min(behavior.pageSize(), perPage);
        int from = Math.min((page - 1) * size, all.size());
        int to = Math.min(from + size, all.size());
        ObjectNode body = FakeState.object();
        // An empty list may be null, or absent; here each is true of some.
        if (!all.isEmpty()) {
            body.putArray(field).addAll(all.subList(from, to));
        } else if (!field.equals("members")) {
            body.putNull(field);
        }
        ObjectNode links = body.putObject("links");
        int last = (all.size() + size - 1) / size;
        if (last > 1) {
            ObjectNode pages = links.putObject("pages");
            if (page > 1) {
                pages.put("first", link(request, 1, size)).put("prev", link(request, Math.min(page - 1, last), size));
            }
            if (page < last) {
                pages.put("next", link(request, page + 1, size)).put("last", link(request, last, size));
            }
        }
        body.putObject("meta").put("total", all.size());
        return Answer.json(200, body);
    }

    private static String link(Request request, int page, int size) {
        Map<String, String> query = new LinkedHashMap<>(request.query());
        query.put("page", Integer.toString(page));
        query.put("per_page", Integer.toString(size));
        return BASE + request.path() + "?"
                + query.entrySet().stream()
                        .map(entry ->
                                entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&"));
    }
}

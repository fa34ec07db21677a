package io.nonet.jobs.testing;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;

/** Completes a prepared answer with the fields that agents always send, so that a test needs to give only those it is about. */
final class UsualFields {
    private static final String CHECK = "{'Node': '', 'Name': '', 'Output': '', 'ServiceID': '', 'ServiceName': ''}";

    private UsualFields() {}

    /** Returns the answers for other paths as they are. */
    static String added(String path, String answer) {
        JsonNode json;
        if (path.matches("/v1/job/.*/allocations")) {
            json = parse(answer);
            json.forEach(UsualFields::addToAllocation);
        } else if (path.startsWith("/v1/allocation/")) {
            json = parse(answer);
            addToAllocation(json);
            add(json, "{'AllocModifyIndex': 1, 'Job': null}");
        } else if (path.startsWith("/v1/health/service/")) {
            json = parse(answer);
            json.forEach(instance -> {
                add(instance.path("Service"), "{'Address': '', 'Tags': null}");
                instance.path("Checks").forEach(check -> add(check, CHECK));
            });
        } else if (path.equals("/v1/agent/checks")) {
            json = parse(answer);
            json.forEach(check -> add(check, CHECK));
        } else {
            return answer;
        }
        return json.toString();
    }

    private static void addToAllocation(JsonNode allocation) {
        add(allocation, """
                {'NodeID': '', 'JobID': '', 'JobVersion': 0, 'TaskGroup': '', 'DesiredStatus': '', 'DesiredDescription': '',
                 'ClientStatus': '', 'TaskStates': null, 'DeploymentStatus': null, 'PreemptedByAllocation': '', 'CreateTime': 0,
                 'CreateIndex': 0}""");
        for (JsonNode task : allocation.path("TaskStates")) {
            add(task, "{'State': '', 'Failed': false, 'Restarts': 0, 'StartedAt': null, 'FinishedAt': null}");
            task.path("Events").forEach(event -> add(event, "{'Time': 0, 'DisplayMessage': '', 'Details': null}"));
        }
    }

    private static void add(JsonNode object, String fields) {
        parse(fields.replace('\'', '"')).forEachEntry(((ObjectNode) object)::putIfAbsent);
    }

    private static JsonNode parse(String json) {
        try {
            return Json.parse(json, JsonNode.class);
        } catch (JsonProcessingException e) {
            throw new AssertionError(json, e);
        }
    }
}

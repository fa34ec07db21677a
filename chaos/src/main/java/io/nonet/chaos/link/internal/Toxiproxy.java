package io.nonet.chaos.link.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Port;
import io.nonet.topology.internal.Links;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Client for the control API of one node's Toxiproxy. Changes its proxies to a desired state.
 *
 * <p>That API has no authentication, so only commands on the node reach it. A command takes far longer than a call, so each makes all
 * calls of a change, and ends with the list of the proxies, which shows whether they have worked.
 */
record Toxiproxy(Machine machine) {
    /** Toxiproxy answers in milliseconds, or hangs, as when a toxic is removed (its issues 500 and 558). */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private static final String API = "http://127.0.0.1:" + Port.TOXIPROXY_CONTROL.number();
    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final TypeReference<Map<String, ToxicProxy>> PROXIES = new TypeReference<>() {};

    /** The exit code of curl. */
    private static final int TIMED_OUT = 28;

    private record Call(
            String method, String path, @Nullable Object body) {}

    /**
     * The current proxies, by name.
     *
     * @throws LinkException if Toxiproxy does not answer
     */
    Map<String, ToxicProxy> proxies() {
        return TimeoutRetry.call(limit(), limit -> after(List.of(), List.of(), limit), () -> !machine.isUp());
    }

    /**
     * Makes a change with a single command, if the proxies are as assumed.
     *
     * @param others commands that run meanwhile, one after the other
     * @return whether the proxies are as desired now, and the other commands have succeeded
     */
    boolean changeAtOnce(List<ToxicProxy> assumed, List<ToxicProxy> desired, List<List<String>> others) {
        Map<String, ToxicProxy> byName = assumed.stream().collect(Collectors.toMap(ToxicProxy::name, proxy -> proxy));
        try {
            return after(calls(byName, desired, false), others, limit())
                    .values()
                    .containsAll(desired);
        } catch (LinkException e) {
            return false;
        }
    }

    /**
     * Changes the proxies that differ from the desired ones, whatever they are now.
     *
     * @throws LinkException if that fails
     */
    void converge(List<ToxicProxy> desired) {
        if (changeAtOnce(List.copyOf(proxies().values()), desired, List.of())) {
            return;
        }
        // A toxic that cannot be removed ends with its proxy.
        Map<String, ToxicProxy> found = after(calls(proxies(), desired, true), List.of(), limit());
        for (ToxicProxy proxy : desired) {
            if (!proxy.equals(found.get(proxy.name()))) {
                throw failed("expected " + proxy + ", found " + found.get(proxy.name()), null);
            }
        }
    }

    /**
     * Whether all proxies are as desired.
     *
     * @throws LinkException if Toxiproxy does not answer
     */
    boolean isConverged(List<ToxicProxy> desired) {
        return proxies().values().containsAll(desired);
    }

    /** @param replaces whether a proxy with an unwanted toxic is made anew, which closes its connections */
    private static List<Call> calls(Map<String, ToxicProxy> found, List<ToxicProxy> desired, boolean replaces) {
        List<Call> calls = new ArrayList<>();
        for (ToxicProxy proxy : desired) {
            ToxicProxy base = found.get(proxy.name());
            if (base == null
                    || !proxy.hasRouteOf(base)
                    || (replaces && !proxy.toxics().containsAll(base.toxics()))) {
                base = new ToxicProxy(proxy.name(), proxy.listen(), proxy.upstream(), proxy.enabled(), Set.of());
                calls.add(new Call("DELETE", path(proxy), null));
                calls.add(new Call("POST", "/proxies", base));
            }
            for (Toxic toxic : base.toxics()) {
                if (!proxy.toxics().contains(toxic)) {
                    calls.add(new Call("DELETE", path(proxy) + "/toxics/" + toxic.name(), null));
                }
            }
            for (Toxic toxic : proxy.toxics()) {
                if (!base.toxics().contains(toxic)) {
                    calls.add(new Call("POST", path(proxy) + "/toxics", toxic));
                }
            }
            if (base.enabled() != proxy.enabled()) {
                // Disabling a proxy also closes its connections.
                calls.add(new Call("POST", path(proxy), Map.of("enabled", proxy.enabled())));
            }
        }
        return calls;
    }

    static String json(Object body) {
        return MAPPER.valueToTree(body).toString();
    }

    static String path(ToxicProxy proxy) {
        // "consul-0>consul-1:8300"
        return "/proxies/" + proxy.name().replace(">", "%3E");
    }

    private Duration limit() {
        return machine.hostSpeed().stretch(ANSWER);
    }

    /** The proxies after these calls, each of which has the limit. */
    private Map<String, ToxicProxy> after(List<Call> calls, List<List<String>> others, Duration limit) {
        List<String> command = new ArrayList<>(List.of("{"));
        command.addAll(oneAfterAnother(others));
        command.add("; } >&2 & " + Links.AS_CONTROLLER + " curl --fail-early");
        String options = "-sS --noproxy '*' -m " + (limit.toMillis() / 1000.0) + " ";
        for (Call call : calls) {
            command.add(options + "-o /dev/null -X " + call.method()
                    + (call.body() == null ? "" : " -d " + ShellWord.of(json(call.body()))) + " "
                    + ShellWord.of(API + call.path()) + " --next");
        }
        command.add(options + API + "/proxies; code=$?; wait $! && exit $code");
        try {
            ExecResult result = machine.exec(LinkRules.COMMAND.plus(limit), inShell(command));
            if (!result.succeeded()) {
                throw failed(
                        "the command that calls it " + result.ending(),
                        result.exitCode() == TIMED_OUT ? new TimeoutException() : null);
            }
            return MAPPER.readValue(result.stdout(), PROXIES);
        } catch (JsonProcessingException e) {
            throw failed("the answer to GET /proxies is not a list of proxies in JSON", e);
        } catch (MachineException e) {
            throw failed("cannot run the command that calls it", e);
        }
    }

    /** The words of a shell's line that runs commands until one fails. */
    static List<String> oneAfterAnother(List<List<String>> commands) {
        List<String> line = new ArrayList<>();
        for (List<String> command : commands) {
            command.forEach(word -> line.add(ShellWord.of(word)));
            line.add("&&");
        }
        line.add(":");
        return line;
    }

    /** The command that runs a shell's line. It passes it word by word, since Linux limits the length of one argument. */
    static List<String> inShell(List<String> line) {
        return Stream.concat(Stream.of("sh", "-c", "eval \"$*\"", "sh"), line.stream())
                .toList();
    }

    private LinkException failed(String what, @Nullable Throwable cause) {
        return new LinkException(machine.node().name(), "its Toxiproxy: " + what, cause);
    }
}

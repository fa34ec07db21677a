package io.nonet.trial.internal.start;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.start.StartCause.Certainty;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains a failed start by the responses that the failing health checks of running tasks have got. */
final class FailedChecks {
    /** As Go words a call that nobody has accepted. */
    private static final Pattern NOT_CONNECTED = Pattern.compile("dial tcp \\S*:(\\d{1,5}): ");

    private record Row(Pattern answer, Certainty certainty, String remedy) {
        Row(String answer, Certainty certainty, String remedy) {
            this(Pattern.compile(answer), certainty, remedy);
        }
    }

    /** Each is looked for in the status, followed by the output. */
    private static final List<Row> ROWS = List.of(
            new Row(
                    "HTTP response to HTTPS|not look like a TLS handshake",
                    Certainty.MISMATCH,
                    "The task speaks no TLS. Give the check protocol = \"http\", and a path that does not redirect to HTTPS."),
            new Row(
                    "HTTP request (was sent )?to (an )?HTTPS|response \"\\\\x15\\\\x03",
                    Certainty.MISMATCH,
                    "The task speaks TLS on this port. Give the check protocol = \"https\"."),
            new Row(
                    "^0 .*x509: ",
                    Certainty.MISMATCH,
                    "The check does not trust the task's certificate. Give it tls_skip_verify = true."),
            new Row(
                    "^0 .*(malformed HTTP|: EOF|reset by peer)",
                    Certainty.POSSIBLE_MISMATCH,
                    "The task does not answer in plain HTTP. Give the check protocol = \"https\" for TLS, or else type = \"tcp\"."),
            new Row(
                    "^3\\d\\d |stopped after \\d+ redirects",
                    Certainty.POSSIBLE_MISMATCH,
                    "Give the check a path that answers without a redirect."),
            new Row(
                    "^40[13] ",
                    Certainty.POSSIBLE_MISMATCH,
                    "Give the check a path that is open to it, or a header with credentials."),
            new Row("^404 ", Certainty.POSSIBLE_MISMATCH, "Give the check a path that the task serves."),
            new Row("^(405|501) ", Certainty.POSSIBLE_MISMATCH, "Give the check a method that this path accepts."),
            new Row(
                    "^(400|421) ",
                    Certainty.POSSIBLE_MISMATCH,
                    "The check calls the task by its IP address. If the task expects a name, give the check a header Host."),
            new Row(
                    "^0 .*(Timeout exceeded|deadline exceeded)",
                    Certainty.WAITING,
                    "The response takes longer than the check's timeout. Raise that, or check something faster."),
            new Row(
                    "^0 .*(executable file not found|no such file|: not found)",
                    Certainty.POSSIBLE_MISMATCH,
                    "A script check runs inside its task. Its command must be a program there, with the arguments in args."));

    private FailedChecks() {}

    static List<StartCause> causes(StartRecord start) {
        Map<List<Object>, StartCause> causes = new LinkedHashMap<>();
        for (CheckAnswer answer : start.answers()) {
            for (ServiceBlock service : start.group().services()) {
                checkOf(service, answer)
                        .map(check -> cause(start, service, check, answer))
                        .ifPresent(cause -> causes.putIfAbsent(cause.key(), cause));
            }
        }
        return List.copyOf(causes.values());
    }

    /** Checks without a name all have the same, and only one of HTTP has a URL or a status. */
    private static Optional<CheckBlock> checkOf(ServiceBlock service, CheckAnswer answer) {
        if (!service.origin().pointer().equals(answer.service())) {
            return Optional.empty();
        }
        boolean isHttp = answer.status() > 0 || answer.output().contains("://");
        return service.checks().stream()
                .min(Comparator.comparing((CheckBlock check) -> !check.name().equals(answer.check()))
                        .thenComparing(check -> check.type().equals("http") != isHttp));
    }

    private static StartCause cause(StartRecord start, ServiceBlock service, CheckBlock check, CheckAnswer answer) {
        TaskBlock task = start.taskOf(service, service.portOf(check));
        String got = "The " + check.type() + " check of " + service + " fails: " + StartCause.quote(answer.output());
        Matcher call = NOT_CONNECTED.matcher(answer.output());
        if (call.find() && !check.type().equals("script")) {
            int called = Integer.parseInt(call.group(1));
            Integer own = start.ports().get(service.portOf(check));
            if (check.type().equals("http")
                    && service.isAtHost()
                    && !check.isExposed()
                    && own != null
                    && own != called
                    && !start.group().block().innerPort(service.portOf(check)).equals(call.group(1))) {
                return new StartCause(
                                FindingType.FAILING_CHECK,
                                Certainty.POSSIBLE_MISMATCH,
                                task.name(),
                                check.origin(),
                                got)
                        .withRemedy(
                                "The task has redirected the check there. Give the check a path that answers without a redirect.");
            }
            Optional<StartCause> route =
                    PortRoute.ofCheck(start, service, check, called).flatMap(PortRoute::cause);
            if (route.isPresent()) {
                return route.get();
            }
        }
        for (Row row : ROWS) {
            if (row.answer.matcher(answer.status() + " " + answer.output()).find()) {
                return new StartCause(FindingType.FAILING_CHECK, row.certainty, task.name(), check.origin(), got)
                        .withRemedy(row.remedy);
            }
        }
        TaskLog log = start.log(task.name());
        return new StartCause(
                FindingType.FAILING_CHECK,
                answer.error().isPresent() ? Certainty.POSSIBLE_MISMATCH : Certainty.WAITING,
                task.name(),
                check.origin(),
                log.errors().isEmpty() ? got : got + ". Task " + task.name() + " runs. " + log.summary());
    }
}

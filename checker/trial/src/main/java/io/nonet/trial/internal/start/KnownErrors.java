package io.nonet.trial.internal.start;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.round.Group;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** Explains the error messages of common programs and drivers, where these do not say what to change in a Nomad job. */
final class KnownErrors {
    private record Row(Pattern error, BiPredicate<GroupBlock, TaskBlock> applies, String remedy) {
        Row(String error, BiPredicate<GroupBlock, TaskBlock> applies, String remedy) {
            this(Pattern.compile(error), applies, remedy);
        }

        Row(String error, String remedy) {
            this(error, (group, task) -> true, remedy);
        }
    }

    private static final String NOT_FOUND =
            "(?i)not found|not be found|no such file|does not exist|cannot find|can't open|unable to access";

    private static final List<Row> ROWS = List.of(
            new Row(
                    "(exec:|binary) \\\\?\"[^\" ]+ [^\"]+\"|file \\S+ \\S.* not found under path",
                    "The command is only the program. Put each of its arguments into args."),
            new Row(
                    "(?i)exec format error",
                    "The program is built for another processor, or is a script without #! in its first line."),
            new Row(
                    "(?i)address (already )?in use|port is already allocated|EADDRINUSE",
                    "Another task or instance has that port. Give each task a port of its own in the block network, and let it listen on NOMAD_PORT_<label>."),
            new Row(
                    "(?i)\\b(bind|listen)\\b.*permission denied",
                    "A user other than root may not listen on a port below 1024. Let it listen on a higher one."),
            new Row(
                    "(?i)(cannot|can't) assign requested address|EADDRNOTAVAIL",
                    (group, task) -> group.isolates(task) || group.isInBridge(),
                    "The task has a network of its own, without the client's address in NOMAD_IP_… and NOMAD_ADDR_…. Let it listen on 0.0.0.0."),
            new Row(
                    "(?im)^(?=.*(refused|connect))(?=.*(localhost|127\\.0\\.0\\.1))",
                    GroupBlock::isolates,
                    "In a container, localhost is that container alone. The tasks of a group share it with mode = \"bridge\" in the block network."),
            new Row(
                    "(?i)no such host|host not found|\\bENOTFOUND|EAI_AGAIN|UnknownHost|not (resolve|translate) host|name resolution|service not known",
                    "A name does not resolve. Nomad gives tasks and groups no host names: look a service's address up in a template."),
            new Row(
                    "\\$\\{?NOMAD_\\w+",
                    "A variable was not replaced. Write ${NAME} in args and env, and {{ env \"NAME\" }} in a template. A port's variable has its exact label."),
            new Row(
                    "(?i)(exec|sh:).*local/.*permission denied",
                    (group, task) -> !task.templates().isEmpty(),
                    "A template's file is not executable, unless the template has perms = \"755\"."),
            new Row(
                    "not found under path",
                    "The driver exec sees only the task's folder and the client's chroot_env. Bring the program there with an artifact or a template."),
            new Row(
                    "(?m)^(?=.*(" + NOT_FOUND + "))(?=.*([\\s'\"]|[\\w.](?<!/usr|/run|/var)/)(local|secrets)/)",
                    (group, task) -> task.driver().equals("docker"),
                    "In a container, the task's folders are /local and /secrets, whatever its working directory is."),
            new Row(
                    "(?i)\\b(is|not) a directory|EISDIR",
                    (group, task) -> !task.mounts().isEmpty(),
                    "Docker mounts an empty folder in place of a source that does not exist. Compare the sources in volumes with the files of the task."));

    private KnownErrors() {}

    static Optional<String> remedy(Group group, TaskBlock task, String errors) {
        return ROWS.stream()
                .filter(row -> row.applies.test(group.block(), task)
                        && row.error.matcher(errors).find())
                .map(Row::remedy)
                .findFirst();
    }
}

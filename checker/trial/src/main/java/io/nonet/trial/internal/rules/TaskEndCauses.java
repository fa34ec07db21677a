package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.ENDED_BY_SIGNAL;
import static io.nonet.trial.internal.finding.FindingType.KILLED_IN_SHUTDOWN;
import static io.nonet.trial.internal.finding.FindingType.NOT_RESTARTED;
import static io.nonet.trial.internal.finding.FindingType.PORT_TAKEN;
import static io.nonet.trial.internal.finding.FindingType.TASK_ENDED;
import static io.nonet.trial.internal.round.DisturbanceEffect.CHANGES_FILE;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.ResourcesBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateCall.Source;
import io.nonet.observe.Advice;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.advice.TemplateAdvice;
import io.nonet.trial.internal.advice.UnseenChanges;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules that explain why a task has ended or restarted. */
final class TaskEndCauses {
    /** Those that need only the events of the tasks, in the order of their findings. */
    static final Rule<TaskFacts> ALL = Rule.all(
            new TemplateRestart(),
            new CheckRestart(),
            new VaultLogin(),
            new StaleLease(),
            new ChangeScript(),
            new EndedBySignal(),
            new PortTaken(),
            new OutOfMemory(),
            new TaskEnded(),
            new NotRestarted());

    private TaskEndCauses() {}

    /** A template has restarted its task. */
    static final class TemplateRestart implements Rule<TaskFacts> {
        @Override
        public void check(TaskFacts tasks, Report report) {
            tasks.events()
                    .of(EventType.TEMPLATE_RESTART)
                    .map(TaskEvent::task)
                    .distinct()
                    .flatMap(name -> tasks.group().task(name).stream())
                    .forEach(task -> explain(tasks, task, report));
        }

        private static void explain(TaskFacts tasks, TaskBlock task, Report report) {
            Group group = tasks.group();
            long instances = tasks.events()
                    .of(EventType.TEMPLATE_RESTART)
                    .filter(one -> one.task().equals(task.name()))
                    .map(one -> one.allocation().id())
                    .distinct()
                    .count();
            Consumer<String> found = text -> report.add(FindingType.TEMPLATE_RESTART, task.origin(), text);
            found.accept("A template restarted task %s in %s of %s, since its text had changed. Nomad does that in all"
                            .formatted(task.name(), MessageText.count(instances, "instance"), group)
                    + " instances within the template's splay, so all can be down at once.");
            for (TemplateBlock template : task.templates().stream()
                    .filter(one -> one.changeMode().equals("restart"))
                    .toList()) {
                String subject = "The template " + template.destination();
                if (template.differsEachTime() && template.readsVault()) {
                    found.accept(subject + " has another text each time, and an agent that restarts renders it again.");
                } else if (template.differsEachTime()) {
                    report.add(
                            FindingType.UNSTABLE_TEMPLATE,
                            template.origin(),
                            subject
                                    + " has another text each time, as with timestamp, so each rendering restarts the task.");
                } else if (template.isEnvironment()
                        && !template.callsOf(Source.CONSUL_SERVICE, Source.NOMAD_SERVICE)
                                .isEmpty()) {
                    report.add(
                            FindingType.ADDRESS_IN_ENV,
                            template.origin(),
                            subject
                                    + " puts the address of a service into the environment, so the task restarts whenever that service is down or moves.");
                }
                Optional<Advice> advice = TemplateAdvice.withoutRestart(group, task, template);
                advice.ifPresent(report::advise);
                if (advice.isEmpty()
                        && UnseenChanges.isMountedAlone(task, template)
                        && !template.calls().isEmpty()) {
                    found.accept("A signal helps only if the container mounts the folder of " + template.destination()
                            + ": a mount of the file keeps its first text.");
                }
            }
        }
    }

    /** A {@code check_restart} has restarted a task. */
    static final class CheckRestart implements Rule<TaskFacts> {
        @Override
        public void check(TaskFacts tasks, Report report) {
            if (tasks.injected().contains(EventType.CHECK_RESTART)) {
                return;
            }
            boolean isInGroup = tasks.group().block().services().stream()
                    .flatMap(service -> service.checks().stream())
                    .anyMatch(check -> check.restartLimit().isPresent());
            String remedy = (isInGroup
                            ? "The grace of a service in the group counts from the start of the allocation, so a longer one helps only at"
                                    + " first. Move the service into the task, or raise the limit."
                            : "Raise its grace or limit.")
                    + " Check only what a restart can fix.";
            tasks.events().of(EventType.CHECK_RESTART).findFirst().ifPresent(one -> {
                String text = "Nomad restarted " + one.subject() + " by its check_restart (" + one.message() + "). ";
                report.add(FindingType.CHECK_RESTART, tasks.origin(one), text + remedy);
            });
        }
    }

    /** A task got no token from Vault. */
    static final class VaultLogin implements Rule<TaskFacts> {
        @Override
        public void check(TaskFacts tasks, Report report) {
            tasks.failedBy(EventType.NO_VAULT_TOKEN).ifPresent(one -> {
                String text = "Nomad killed " + one.subject() + ", since it got no token from Vault: "
                        + Phrases.quote(EventType.vaultReason(one.event()))
                        + ". It does not restart such a task; the block reschedule decides whether and when another replaces it.";
                report.add(FindingType.VAULT_LOGIN, tasks.origin(one), text);
                report.supersedes(TaskEnded.class, PortTaken.class);
            });
        }
    }

    /** A bridge network could not be restored after a reboot. */
    static final class StaleLease implements Rule<TaskFacts> {
        @Override
        public void check(TaskFacts tasks, Report report) {
            tasks.failedBy(EventType.STALE_LEASE).ifPresent(one -> {
                String text = "After the reboot, Nomad " + tasks.group().nomad()
                        + " could not restore the bridge network of " + Phrases.name(one.allocation())
                        + ", since the lease of its address was still on the disk. That fails the instance, whatever its block restart says"
                        + (tasks.group().isSystem() ? ", and nothing reschedules one of a system job." : ".");
                report.add(FindingType.STALE_LEASE, tasks.origin(one), text);
                report.supersedes(TaskEnded.class, PortTaken.class);
            });
        }
    }

    /** A template's {@code change_script} has failed. */
    static final class ChangeScript implements Rule<TaskFacts> {
        @Override
        public void check(TaskFacts tasks, Report report) {
            tasks.failedBy(EventType.FAILED_SCRIPT).ifPresent(one -> {
                String how = one.is(EventType.SCRIPT_WITHOUT_TASK)
                        ? " could not run: an agent that restarts renders the template before it can reach the task again"
                        : " failed (" + Phrases.quote(one.message()) + ")";
                String text = "The change_script of a template of " + one.subject() + how
                        + ". With fail_on_error Nomad then kills the task, without its shutdown_delay; else the task keeps the old text.";
                report.add(FindingType.CHANGE_SCRIPT, tasks.origin(one), text);
                report.supersedes(TaskEnded.class, PortTaken.class);
            });
        }
    }

    /** A task ended just after Nomad had sent it a signal that was not meant to end it. */
    static final class EndedBySignal implements Rule<TaskFacts> {
        private static final Duration TO_END = Duration.ofSeconds(2);

        @Override
        public void check(TaskFacts tasks, Report report) {
            tasks.failedBy(EventType.EXIT)
                    .filter(end -> followsASignal(tasks, end))
                    .ifPresent(end -> {
                        String signal = tasks.group().task(end.task()).stream()
                                .flatMap(task -> task.templates().stream())
                                .filter(template -> template.changeMode().equals("signal"))
                                .findFirst()
                                .map(one ->
                                        one.changeSignal() + ", the change_signal of its template " + one.destination())
                                .orElse("a signal");
                        String text =
                                "Nomad sent " + end.subject() + " " + signal + ", and that ended it (" + end.message()
                                        + "). Every instance gets it at about the same time. A shell that starts the program without exec"
                                        + " ends on such a signal, and so does a program that has no handler for it.";
                        report.add(ENDED_BY_SIGNAL, tasks.origin(end), text);
                        report.supersedes(TaskEnded.class, PortTaken.class, OutOfMemory.class);
                    });
        }

        private static boolean followsASignal(TaskFacts tasks, TaskEvent end) {
            return tasks.events().all().stream()
                    .takeWhile(one -> !one.equals(end))
                    .filter(one -> one.is(EventType.SIGNAL) && !one.is(EventType.SIGKILL))
                    .filter(one -> one.subject().equals(end.subject()))
                    .anyMatch(one -> one.time().plus(TO_END).isAfter(end.time()));
        }
    }

    /** A task or its driver has found its port in use. */
    static final class PortTaken implements Rule<TaskFacts> {
        private static final Pattern IN_USE =
                Pattern.compile("(?i)address (already )?in use|port is already allocated|EADDRINUSE");

        @Override
        public void check(TaskFacts tasks, Report report) {
            tasks.events().firstFailure().ifPresent(one -> {
                Stream<String> lines = Stream.concat(Stream.of(one.message()), tasks.output().stream());
                lines.filter(IN_USE.asPredicate()).findFirst().ifPresent(line -> {
                    String text = "A port of " + one.subject() + " was taken: " + Phrases.quote(line)
                            + ". Declare the port in the block network and listen on NOMAD_PORT_<label>, so that Nomad"
                            + " keeps instances apart.";
                    report.add(PORT_TAKEN, tasks.origin(one), text);
                    report.supersedes(TaskEnded.class, OutOfMemory.class);
                });
            });
        }
    }

    /** The kernel has killed a task. */
    static final class OutOfMemory implements Rule<TaskFacts> {

        @Override
        public void check(TaskFacts tasks, Report report) {
            tasks.failedBy(EventType.OUT_OF_MEMORY).ifPresent(one -> {
                String text = "The kernel killed " + one.subject() + " for lack of memory. Raise its memory.";
                report.add(FindingType.OUT_OF_MEMORY, tasks.origin(one), text);
                tasks.group().task(one.task()).ifPresent(task -> {
                    int megabytes = task.resources().megabytes().orElse(ResourcesBlock.DEFAULT_MEGABYTES);
                    String why = megabytes + " MB were not enough. Double that, unless the program leaks memory.";
                    String lines = ServiceAdvice.block("resources", "memory = " + 2 * megabytes);
                    Advice more = ServiceAdvice.inGroup(
                            tasks.group(), AdviceKind.MEMORY, why, ServiceAdvice.inTask(task.name(), lines));
                    report.advise(ServiceAdvice.withValue(more, List.of(task.name()), 2L * megabytes));
                });
                report.supersedes(TaskEnded.class);
            });
        }
    }

    /** A task has ended by itself, or could not start. Each rule that knows why supersedes this one. */
    static final class TaskEnded implements Rule<TaskFacts> {
        @Override
        public void check(TaskFacts tasks, Report report) {
            if (tasks.injected().contains(EventType.EXIT)) {
                return;
            }
            tasks.events().firstFailure().ifPresent(one -> {
                String what = one.is(EventType.EXIT)
                        ? "The program in " + one.subject() + " exited by itself"
                        : "Nomad could not run " + one.subject();
                List<String> lines = tasks.output();
                String last = lines.isEmpty() ? "" : "; its last output: " + Phrases.quote(lines.getLast());
                report.add(TASK_ENDED, tasks.origin(one), what + " (" + one.message() + ")" + last);
            });
        }
    }

    /** Nomad did not restart a task. */
    static final class NotRestarted implements Rule<TaskFacts> {
        @Override
        public void check(TaskFacts tasks, Report report) {
            if (!tasks.injected().contains(EventType.NOT_RESTARTING)) {
                tasks.events().firstNotRestarted().ifPresent(one -> {
                    String text = "Nomad did not restart " + one.subject() + ": " + one.message();
                    report.add(NOT_RESTARTED, tasks.origin(one), text + ". Its restart block sets these limits.");
                });
            }
        }
    }

    /** A task was killed while it shut down, and its replacement has crashed. It must follow {@link TaskEnded}, which finds the crash. */
    static final class KilledInShutdown implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.impact.stopsInstances()
                    || facts.impact.has(CHANGES_FILE)
                    || facts.lackedAService()
                    || !report.has(TaskEnded.class)) {
                return;
            }
            facts.events
                    .firstFailure()
                    .filter(crash -> crash.is(EventType.EXIT) && facts.killed.contains(crash.task()))
                    .ifPresent(crash -> {
                        String text = "Nomad killed task " + crash.task() + " after "
                                + facts.group.killTimeoutInWords(crash.task())
                                + ", before it had finished its shutdown.";
                        report.add(KILLED_IN_SHUTDOWN, facts.tasks.origin(crash), text);
                        facts.group
                                .longerKillTimeout(crash.task())
                                .ifPresent(line -> report.advise(
                                        facts.group,
                                        AdviceKind.KILL_TIMEOUT,
                                        "Let the task finish its shutdown. That does not help after a crash.",
                                        ServiceAdvice.inTask(crash.task(), line)));
                    });
        }
    }
}

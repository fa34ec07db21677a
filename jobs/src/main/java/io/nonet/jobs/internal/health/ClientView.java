package io.nonet.jobs.internal.health;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.internal.LiveTasks;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.Way;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a job's allocations as seen on the client machines themselves, at one moment. Nomad learns of a task's end a moment later,
 * of a client's only after many seconds, and nothing from a client that is cut off. For a driver whose processes Nonet cannot find, it goes
 * by Nomad.
 */
public final class ClientView {
    private final Cluster cluster;
    private final Machines machines;
    private final JobModel job;
    private final List<Fault> faults;
    /** By node; empty for a machine that is off or gone. It has only the nodes that it has looked at. */
    private final Map<String, Optional<LiveTasks>> looks = new HashMap<>();

    /** Looks at the machines of those allocations that have not ended by their clients' own word. */
    public ClientView(Cluster cluster, Machines machines, JobModel job, List<Allocation> allocations) {
        this.cluster = cluster;
        this.machines = machines;
        this.job = job;
        this.faults =
                Chaos.on(cluster).active().stream().map(ActiveFault::fault).toList();
        List<String> nodes = allocations.stream()
                .filter(one -> !isOver(one) && isVisible(one))
                .map(Allocation::nodeName)
                .distinct()
                .toList();
        looks.putAll(Parallel.byItem(nodes, node -> machine(node).flatMap(LiveTasks::on)));
    }

    /** Looks at no machine, and goes by the active faults. */
    public static ClientView ofFaults(Cluster cluster, Machines machines, JobModel job) {
        return new ClientView(cluster, machines, job, List.of());
    }

    private Optional<Machine> machine(String node) {
        return machines.all().stream()
                .filter(machine -> machine.node().name().equals(node))
                .findFirst();
    }

    private static boolean isOver(Allocation allocation) {
        return Set.of("complete", "failed").contains(allocation.clientStatus());
    }

    private static boolean isUnseen(Allocation allocation) {
        return Set.of("lost", "unknown").contains(allocation.clientStatus());
    }

    private boolean isVisible(Allocation allocation) {
        List<TaskBlock> tasks = tasks(allocation);
        return !tasks.isEmpty() && tasks.stream().allMatch(task -> LiveTasks.DRIVERS.contains(task.driver()));
    }

    private List<TaskBlock> tasks(Allocation allocation) {
        return job.tasksOf(allocation.taskGroup());
    }

    private Optional<LiveTasks> look(Allocation allocation) {
        return looks.getOrDefault(allocation.nodeName(), Optional.empty());
    }

    /** By the faults alone, if it has not looked at that machine. */
    public boolean isOff(Allocation allocation) {
        return looks.containsKey(allocation.nodeName())
                ? look(allocation).isEmpty()
                : faults.stream()
                        .anyMatch(fault -> fault.footprint()
                                .breaks()
                                .contains(allocation.nodeName() + "/" + Service.LINK.label()));
    }

    /** Whether any of its tasks has a process. */
    public boolean runs(Allocation allocation) {
        if (isOver(allocation) || isOff(allocation)) {
            return false;
        }
        return isVisible(allocation)
                ? look(allocation).orElseThrow().runsAnyOf(allocation.id())
                : allocation.isRunning() || isUnseen(allocation);
    }

    /** Whether it should run and does, on a machine that is not isolated, although Nomad still calls it pending. */
    public boolean hasStartedUnreported(Allocation allocation) {
        return allocation.clientStatus().equals("pending")
                && allocation.desiredStatus().equals("run")
                && runs(allocation)
                && !isIsolated(allocation);
    }

    /** Whether its client has been told to stop it, and can hear that. */
    public boolean isStopping(Allocation allocation) {
        return !allocation.desiredStatus().equals("run") && !isUnseen(allocation) && canReport(allocation);
    }

    /** Why an allocation that Nomad calls running does not, as far as the machine shows it. */
    public Optional<String> whyNotRunning(Allocation allocation) {
        if (!allocation.isRunning()) {
            return Optional.empty();
        }
        if (isOff(allocation)) {
            return Optional.of("its machine is off");
        }
        return tasks(allocation).stream()
                .filter(task -> task.lasts() && hasEndedUnreported(allocation, task.name()))
                .map(task -> "task " + task.name() + " has no process")
                .findFirst();
    }

    /** Tells why an allocation that Nomad calls running does not run, or that nobody can reach it. */
    public Optional<String> whyNotServing(Allocation allocation) {
        return whyNotRunning(allocation)
                .or(() -> allocation.isRunning() && isIsolated(allocation)
                        ? Optional.of("its machine is cut off")
                        : Optional.empty());
    }

    private boolean hasEndedUnreported(Allocation allocation, String task) {
        return isVisible(allocation) && state(allocation, task).equals("running") && !runs(allocation, task);
    }

    private boolean runs(Allocation allocation, String task) {
        return isVisible(allocation)
                ? look(allocation)
                        .filter(live -> live.runs(allocation.id(), task))
                        .isPresent()
                : state(allocation, task).equals("running") && canReport(allocation) && !isUnseen(allocation);
    }

    private static String state(Allocation allocation, String task) {
        return Optional.ofNullable(allocation.taskStates().get(task))
                .map(TaskState::state)
                .orElse("pending");
    }

    /** Whether a fault cuts its machine off from Nomad's servers, with its tasks. */
    public boolean isIsolated(Allocation allocation) {
        return faults.stream()
                .anyMatch(fault -> fault instanceof TaskPartition cut && cutsOff(cut.links(), allocation.nodeName()));
    }

    /** Whether no fault keeps its client from talking to Nomad's servers. */
    public boolean canReport(Allocation allocation) {
        String node = allocation.nodeName();
        return !isOff(allocation)
                && faults.stream()
                        .noneMatch(fault -> fault.footprint().breaks().contains(node + "/" + Service.NOMAD.label())
                                || fault.linkFault()
                                        .filter(links -> cutsOff(links, node))
                                        .isPresent());
    }

    private boolean cutsOff(LinkFault links, String node) {
        List<String> servers = cluster.topology().nodes(Role.NOMAD_SERVER).stream()
                .map(NodeSpec::name)
                .filter(server -> !server.equals(node))
                .toList();
        Set<Way> ways = links.partition().ways();
        return links.effect().cuts()
                && links.scope().protocols() != Scope.Protocols.UDP
                && links.scope().services() != Scope.Services.CONSUL
                && !servers.isEmpty()
                && servers.stream()
                        .allMatch(
                                server -> ways.contains(new Way(node, server)) || ways.contains(new Way(server, node)));
    }

    /** Whether its client is about to tell Nomad how it has ended. */
    public boolean awaitsReport(Allocation allocation) {
        if (isOver(allocation)
                || !canReport(allocation)
                || look(allocation).filter(live -> live.has(allocation.id())).isEmpty()) {
            return false;
        }
        List<String> tasks = tasks(allocation).stream().map(TaskBlock::name).toList();
        if (tasks.stream().allMatch(task -> state(allocation, task).equals("dead"))) {
            return !isUnseen(allocation);
        }
        return isUnseen(allocation)
                || !allocation.desiredStatus().equals("run")
                || tasks.stream().anyMatch(task -> hasEndedUnreported(allocation, task));
    }

    /** At most how often a task of a batch job's allocation has done its work. A run counts unless its failure was seen, or a power cut ended it. */
    public long mostCompletions(Allocation allocation) {
        List<TaskBlock> tasks = tasks(allocation);
        boolean hasLeader = tasks.stream().anyMatch(TaskBlock::isLeader);
        return tasks.stream()
                .filter(task -> hasLeader ? task.isLeader() : task.isMain())
                .mapToLong(task -> mostCompletions(allocation, task.name()))
                .max()
                .orElse(0);
    }

    private long mostCompletions(Allocation allocation, String task) {
        List<LiveTasks> cuts = LiveTasks.atPowerCuts(cluster, allocation.nodeName());
        long withoutEnd = count(allocation, task, EventType.STARTED) - count(allocation, task, EventType.EXIT);
        if (!isOver(allocation)
                && state(allocation, task).equals("pending")
                && (isUnseen(allocation) || !canReport(allocation))) {
            // It may have started since the client's last report.
            Optional<LiveTasks> last = look(allocation).or(() -> cuts.stream().reduce((earlier, later) -> later));
            withoutEnd += last.map(live -> live.has(allocation.id())).orElse(true) ? 1 : 0;
        }
        long unfinished =
                cuts.stream().filter(cut -> cut.runs(allocation.id(), task)).count() + (runs(allocation, task) ? 1 : 0);
        return count(allocation, task, EventType.CLEAN_EXIT) + Math.max(0, withoutEnd - unfinished);
    }

    private static long count(Allocation allocation, String task, EventType type) {
        return Optional.ofNullable(allocation.taskStates().get(task))
                .map(state -> state.events().stream().filter(type::matches).count())
                .orElse(0L);
    }
}

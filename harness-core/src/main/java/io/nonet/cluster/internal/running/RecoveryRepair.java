package io.nonet.cluster.internal.running;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.observe.internal.Repair;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Repairs a cluster that does not become ready by itself, during one wait for it: it makes lost agents rejoin, and drained clients
 * eligible. Each intervention is recorded as a {@link Repair}. Call {@link #run} every few seconds. Not thread-safe.
 */
final class RecoveryRepair implements Runnable {
    private static final String SHOWN_AS_LEAVING =
            "gossip keeps showing a member as leaving, as it may after a short partition";

    private final Cluster cluster;
    private final AgentReports reports;
    private final AgentSystems agentSystems;
    private final Procedure procedure;
    private final Duration gracePeriod;
    private final BooleanSupplier isReadyButForGossip;
    private final long start;
    private final Set<String> ineligible = new HashSet<>();
    private long lastHopeful;
    private boolean joins;

    /** @param gracePeriod for how long gossip is left to itself, unless it is stuck in a cluster that is otherwise ready */
    RecoveryRepair(
            Cluster cluster,
            AgentReports reports,
            AgentSystems agentSystems,
            Procedure procedure,
            Duration gracePeriod,
            BooleanSupplier isReadyButForGossip) {
        this.cluster = cluster;
        this.reports = reports;
        this.agentSystems = agentSystems;
        this.procedure = procedure;
        this.gracePeriod = gracePeriod;
        this.isReadyButForGossip = isReadyButForGossip;
        this.start = cluster.timeline().nanos();
        this.lastHopeful = start;
        this.joins = gracePeriod.isZero();
    }

    @Override
    public void run() {
        rejoin(agentSystems.all());
        endShutdownDrains();
    }

    void rejoin(List<AgentSystem> systems) {
        List<Gossip> broken = systems.stream()
                .map(Gossip::of)
                .filter(gossip -> !gossip.lost().isEmpty())
                .toList();
        boolean missesOnlyLeaving = !broken.isEmpty() && broken.stream().allMatch(Gossip::missesOnlyLeaving);
        if (!missesOnlyLeaving) {
            lastHopeful = cluster.timeline().nanos();
        }
        for (Gossip gossip : broken) {
            joins = joins || giveUpOn(gossip, missesOnlyLeaving);
            if (joins) {
                Repair.perform(
                        cluster.timeline(),
                        "make " + gossip.lostInWords() + " join "
                                + gossip.system().agent().title() + " again",
                        gossip::rejoin);
            }
        }
    }

    /**
     * Whether to wait no longer. Warns if so.
     *
     * <p>Agents still probe a member that they show as leaving, and gossip with it. So a cluster that lacks nothing else has recovered by
     * itself, and the join only corrects that status. Any other join is a gap, such as one for a server that stays out of Raft.
     */
    private boolean giveUpOn(Gossip gossip, boolean missesOnlyLeaving) {
        String system = gossip.system().agent().title();
        Duration waited = cluster.timeline().since(start);
        boolean isLate = waited.compareTo(gracePeriod) >= 0;
        boolean isStuck = cluster.timeline().since(lastHopeful).compareTo(AgentTimers.LONGEST_LEAVE) > 0;
        if (missesOnlyLeaving && (isStuck || isLate) && isReadyButForGossip.getAsBoolean()) {
            Notes.incident(cluster.timeline(), system + " works again by itself, but " + SHOWN_AS_LEAVING + ".");
            return true;
        }
        if (isLate) {
            Notes.add(
                    cluster.timeline(),
                    NoteType.NEEDED_HELP,
                    "%s did not heal by itself within %d s: %s."
                            .formatted(
                                    system,
                                    waited.toSeconds(),
                                    isStuck ? SHOWN_AS_LEAVING : gossip.lostInWords() + " miss each other in gossip"));
        }
        return isLate;
    }

    /** Makes those clients eligible that {@code drain_on_shutdown} has drained. Nomad 1.6 leaves that to the operator. */
    void endShutdownDrains() {
        if (!cluster.topology().hasNomad()) {
            return;
        }
        AgentSystem nomad = agentSystems.nomad();
        try {
            List<JsonNode> drained = valuesOf(reports.clients())
                    .filter(RecoveryRepair::isDrainedByShutdown)
                    .toList();
            for (JsonNode client : drained) {
                String name = client.path("Name").asText();
                if (nomad.agents().stream().anyMatch(node -> node.name().equals(name) && nomad.answers(node))) {
                    if (ineligible.add(name)) {
                        procedure.warn(name + " stays ineligible after its drain_on_shutdown.");
                    }
                    Repair.perform(
                            cluster.timeline(),
                            "make " + name + " eligible again",
                            () -> cluster.nomad()
                                    .nodes()
                                    .setEligible(client.path("ID").asText(), true));
                }
            }
        } catch (ClientException | MachineException e) {
            // Nomad has no leader yet. The wait says so, or comes here again.
        }
    }

    /** The message is that of {@code DrainSelf} in Nomad's {@code client/drain.go}. */
    private static boolean isDrainedByShutdown(JsonNode client) {
        return client.at("/LastDrain/Meta/message").asText().equals("shutting down")
                && !client.path("Drain").asBoolean()
                && client.path("SchedulingEligibility").asText().equals("ineligible");
    }
}

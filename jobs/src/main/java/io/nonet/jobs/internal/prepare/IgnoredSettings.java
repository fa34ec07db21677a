package io.nonet.jobs.internal.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.Strategy;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Egress;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The settings of a job that do nothing on a cluster, and of which Nomad does not warn: those that its version ignores, and those that
 * Nonet leaves out since they would keep the job from starting, or would leave the cluster.
 */
final class IgnoredSettings {
    /** The settings of the block {@code update} that need a deployment. */
    private static final List<String> OF_DEPLOYMENTS = List.of(
            "auto_promote",
            "auto_revert",
            "canary",
            "health_check",
            "healthy_deadline",
            "min_healthy_time",
            "progress_deadline");

    /** The job without what Nonet leaves out. */
    final JobSpec spec;

    final Set<String> warnings = new LinkedHashSet<>();

    /** The version of Nomad's servers. */
    private final String version;

    private final boolean hasAcls;

    IgnoredSettings(JobSpec given, Topology topology) {
        this.version = Placement.scheduler(topology);
        this.hasAcls = topology.acl();
        JobModel job = JobReader.read(given);
        JobEditor editor = new JobEditor(given);
        for (GroupBlock group : job.groups()) {
            oldDisconnect(group);
            if (job.isSystem()) {
                updateOfSystemJob(job.update(), group);
            }
            if (VersionFacts.LOGS_IN_TO_CONSUL.holdsFor(version)) {
                consulIdentities(group, editor);
            }
            if (Egress.exemptsClients(topology)) {
                checksOutside(group, editor, topology);
            }
            if (VersionFacts.IGNORES_LOGS_ENABLED.holdsFor(version) && group.disablesLogs()) {
                ignores("enabled in logs", group, "Write disabled = true.");
            }
        }
        this.spec = editor.spec();
    }

    private void oldDisconnect(GroupBlock group) {
        if (!VersionFacts.IGNORES_OLD_DISCONNECT.holdsFor(version)) {
            return;
        }
        GroupBlock.Disconnect.Settings older = group.disconnect().older();
        if (!older.lostAfter().isZero()) {
            ignores("max_client_disconnect", group, "Write disconnect { lost_after = … }.");
        }
        if (!older.stopAfter().isZero()) {
            ignores("stop_after_client_disconnect", group, "Write disconnect { stop_on_client_after = … }.");
        }
        if (!older.replaces()) {
            ignores("prevent_reschedule_on_lost", group, "Write disconnect { replace = false }.");
        }
    }

    private void updateOfSystemJob(Strategy ofJob, GroupBlock group) {
        if (VersionFacts.SYSTEM_DEPLOYMENTS.holdsFor(version)) {
            if (group.update().settings().contains("stagger")) {
                ignores("stagger", group, "It waits until the new instances are healthy, and for min_healthy_time.");
            }
            return;
        }
        String remedy =
                "Before version " + VersionFacts.SYSTEM_DEPLOYMENTS.versions().replace(">= ", "")
                        + " a system job is updated only by max_parallel and stagger in the job's own block.";
        if (group.update().isGiven() && group.update().origin().isIn(group.origin())) {
            ignores("the block update", group, remedy);
        }
        List<String> unread =
                OF_DEPLOYMENTS.stream().filter(ofJob.settings()::contains).toList();
        if (!unread.isEmpty()) {
            warnings.add(
                    "Nomad " + version + " ignores " + String.join(", ", unread) + " in the block update. " + remedy);
        }
    }

    private void consulIdentities(GroupBlock group, JobEditor editor) {
        for (TaskBlock task : group.tasks()) {
            List<Origin> unwanted = task.identities().stream()
                    .filter(identity -> identity.name().equals("consul_default"))
                    .map(TaskBlock.Identity::origin)
                    .toList();
            if (!unwanted.isEmpty()) {
                editor.remove(unwanted);
                leavesOutIdentity("consul_default of task " + task.name());
            }
        }
        for (ServiceBlock service : group.allServices()) {
            if (service.hasIdentity() && !service.isInNomad()) {
                editor.at(service.origin()).remove("Identity");
                leavesOutIdentity("of " + service);
            }
        }
    }

    private void checksOutside(GroupBlock group, JobEditor editor, Topology topology) {
        for (ServiceBlock service : group.allServices()) {
            ObjectNode block = editor.at(service.origin());
            if (service.isInNomad()
                    && !service.checks().isEmpty()
                    && Egress.reach(topology, block.path("Address").asText("")) == Egress.Reach.OUTSIDE) {
                block.remove("Checks");
                warnings.add("Nonet leaves out the checks of " + service + ": its address is outside the cluster, and"
                        + " a Nomad client before 1.5 would get past the packet filter. --allow keeps them.");
            }
        }
    }

    private void leavesOutIdentity(String which) {
        warnings.add("Nonet leaves out the identity " + which
                + ": Nomad would log in to Consul with it, and "
                + (hasAcls
                        ? "Nonet sets up no auth method there. Services, templates and sidecars work without it; a task that"
                                + " calls Consul itself needs a token from you."
                        : "this Consul has no ACLs. The task gets no token, and needs none."));
    }

    private void ignores(String setting, GroupBlock group, String remedy) {
        warnings.add("Nomad " + version + " ignores " + setting + " in group " + group.name() + ". " + remedy);
    }
}

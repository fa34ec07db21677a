package io.nonet.trial.internal.disturb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.standin.StandIns;

/**
 * Makes versions of a job in which one task group is broken on purpose, to test how a bad deployment is handled. Each keeps all that
 * decides how Nomad rolls it out.
 */
final class BrokenVersions {
    private static final String MISSING_PROGRAM = "/nonet-broken-release";

    private BrokenVersions() {}

    /** Returns a version in which the group's main tasks name a program that does not exist. */
    public static JobSpec unstartable(JobSpec spec, GroupBlock group) {
        JobEditor editor = new JobEditor(spec);
        group.tasks().stream().filter(TaskBlock::isMain).forEach(task -> {
            ObjectNode settings = editor.at(task.origin()).withObjectProperty("Config");
            if (task.driver().equals("docker")) {
                settings.putArray("entrypoint").add(MISSING_PROGRAM);
            } else {
                settings.put("command", MISSING_PROGRAM);
            }
        });
        return editor.spec();
    }

    /** Stand-ins that listen on no port run in place of its lasting tasks, and its scripts fail. Gives the clients the stand-in. */
    public static JobSpec deaf(Cluster cluster, Machines machines, JobSpec spec, GroupBlock group) {
        StandIns.install(cluster, machines);
        if (group.uses("docker")) {
            StandIns.loadImage(cluster, machines);
        }
        JobEditor editor = new JobEditor(spec);
        group.tasks().stream().filter(TaskBlock::lasts).forEach(task -> {
            ObjectNode json = editor.at(task.origin());
            json.remove("User");
            ObjectNode settings = json.withObjectProperty("Config").retain("ports", "port_map", "network_mode");
            if (task.driver().equals("docker")) {
                settings.put("image", StandIns.IMAGE);
            }
            settings.put("command", StandIns.PROGRAM).putArray("args").add(StandIns.stopSignals(task));
        });
        group.allServices().stream()
                .flatMap(service -> service.checks().stream())
                .filter(check -> check.type().equals("script"))
                .forEach(check -> editor.at(check.origin()).put("Command", MISSING_PROGRAM));
        return marked(editor.spec(), group);
    }

    /** It runs as before, but Nomad replaces its instances. */
    public static JobSpec marked(JobSpec spec, GroupBlock group) {
        JobEditor editor = new JobEditor(spec);
        editor.at(group.origin()).withObjectProperty("Meta").put("nonet-broken-release", "yes");
        return editor.spec();
    }
}

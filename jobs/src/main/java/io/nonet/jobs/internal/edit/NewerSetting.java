package io.nonet.jobs.internal.edit;

import io.nonet.topology.versions.internal.JobSetting;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Says how Nonet rewrites a job setting that is too new for its default Nomad version. {@link JobSetting} has its versions.
 *
 * @param name as there
 * @param path after the block that it stands in, or after its driver
 * @param type as {@link NewerKeys} reads it
 * @param neutral matches the values that change nothing, with which it is only left out
 */
public record NewerSetting(String name, String path, String type, Treatment treatment, String neutral) {
    /** A path that differs from the name follows an arrow. A route is a {@code service} of an ingress gateway. */
    public static final List<NewerSetting> ALL =
            """
            job.ui                                                     | omit                   | block
            task.action                                                | omit                   | named
            task.consul                                                | omit                   | block
            task.schedule                                              | need                   | block
            job.secret                                                 | need                   | named
            group.secret                                               | need                   | named
            task.secret                                                | need                   | named
            group.disconnect                                           | translate              | block
            group.prevent_reschedule_on_lost                           | need unless false      | flag
            group.max_run_duration                                     | need                   | duration
            consul.cluster                                             | caveat unless "default" | text
            consul.partition                                           | caveat unless "default" | text
            vault.role                                                 | translate              | text
            vault.cluster                                              | caveat unless "default" | text
            vault.allow_token_expiration                               | caveat unless false    | flag
            several identity blocks -> task.identity                   | omit                   | blocks
            service.identity                                           | omit                   | block
            sidecar_task.identity                                      | omit                   | blocks
            identity.name                                              | omit                   | text
            identity.aud                                               | omit                   | list
            identity.ttl                                               | omit                   | duration
            identity.change_mode                                       | omit                   | =|noop|restart|signal
            identity.change_signal                                     | omit                   | text
            identity.service_name                                      | omit                   | text
            identity.extra_claims                                      | omit                   | list
            identity.filepath                                          | need                   | text
            resources.numa                                             | caveat                 | block
            numa.devices                                               | omit                   | list
            resources.secrets                                          | caveat                 | number
            memory_max = -1 -> resources.memory_max                    | need                   | number
            network.cni                                                | caveat                 | block
            port.ignore_collision                                      | need unless false      | flag
            service.cluster                                            | caveat unless "default" | text
            service.weights                                            | caveat                 | block
            service.kind                                               | need unless ""         | =|(api|ingress|mesh|terminating)-gateway
            address_mode = "alloc_ipv6" -> service.address_mode        | need                   | text
            address_mode = "alloc_ipv6" -> check.address_mode          | need                   | text
            check.failures_before_warning                              | caveat unless 0        | number
            check.notes                                                | omit                   | text
            tls_skip_verify in a Nomad check -> check.tls_skip_verify  | need                   | flag
            proxy.transparent_proxy                                    | need                   | block
            upstreams.destination_partition                            | need unless "default"  | text
            sidecar_task.volume_mount                                  | need                   | blocks
            service.max_connections -> route.max_connections           | caveat unless 0        | number
            service.max_pending_requests -> route.max_pending_requests | caveat unless 0        | number
            service.max_concurrent_requests -> route.max_concurrent_requests | caveat unless 0        | number
            service.request_headers -> route.request_headers           | need                   | block
            service.response_headers -> route.response_headers         | need                   | block
            service.tls -> route.tls                                   | need                   | block
            tls.sds                                                    | need                   | block
            volume.sticky                                              | need unless false      | flag
            access_mode in a host volume -> volume.access_mode         | omit                   | =single-node-(reader-only|(single-|multi-)?writer)
            attachment_mode in a host volume -> volume.attachment_mode | caveat unless "file-system" | =file-system|block-device
            volume_mount.selinux_label                                 | omit                   | =|z|Z
            artifact.insecure                                          | need unless false      | flag
            artifact.chown                                             | need unless false      | flag
            template.once                                              | translate unless false | flag
            change_script.run_on_first_render                          | need unless false      | flag
            docker.container_exists_attempts                           | omit                   | number
            docker.oom_score_adj                                       | caveat unless 0        | number
            docker.cgroupns                                            | need                   | =|host|private
            exec.work_dir                                              | need                   | text
            java.work_dir                                              | need                   | text
            raw_exec.work_dir                                          | need                   | text
            raw_exec.oom_score_adj                                     | caveat unless 0        | number
            raw_exec.denied_envvars                                    | caveat                 | list
            raw_exec.cgroup_v1_override                                | caveat                 | any
            raw_exec.cgroup_v2_override                                | caveat                 | text
            qemu.emulator                                              | need                   | text
            qemu.machine_type                                          | need                   | text
            """.lines().map(NewerSetting::row).toList();

    public enum Treatment {
        /** It has no effect on how the job runs here. */
        OMIT,
        /** The job runs without it, but may be placed or behave otherwise. The result says so. */
        CAVEAT,
        /** An older setting means the same. */
        TRANSLATE,
        /** Only its version shows what it does. */
        NEED
    }

    private static NewerSetting row(String line) {
        String[] cells = line.split(" +\\| ", -1);
        String[] names = cells[0].split(" -> ", -1);
        String[] treatment = cells[1].split(" unless ", -1);
        return new NewerSetting(
                names[0],
                names[names.length - 1],
                cells[2],
                Treatment.valueOf(treatment[0].toUpperCase(Locale.ROOT)),
                treatment.length > 1 ? "null|" + treatment[1] : "null");
    }

    public static Optional<NewerSetting> at(String path) {
        return ALL.stream().filter(one -> one.path.equals(path)).findFirst();
    }

    public VersionRange versions() {
        return JobSetting.ALL.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow()
                .versions();
    }
}

package io.nonet.topology.versions.internal;

import java.util.List;
import java.util.Locale;

/**
 * A block, attribute or value of a job file that only some versions of Nomad accept. {@link VersionFacts} has all other differences between
 * versions.
 *
 * @param name a block or an attribute after the block that it stands in, such as {@code group.disconnect}; an option after its driver; a
 *     value in words
 * @param sign for a value, a part of Nomad's error message; else its field in a job's JSON after the field that contains it
 * @param versions those that accept it
 * @param source the vendor's file that shows it, as {@code TAG:PATH}
 */
public record JobSetting(Kind kind, String name, String sign, VersionRange versions, String source) {
    /** All that differ between Nomad 1.4.0 and the {@linkplain VersionFacts#newestRead newest release that was read}. */
    public static final List<JobSetting> ALL = """
            attribute | template.error_on_missing_key      | Templates.ErrMissingKey            | >= 1.4.3  | v1.4.3:api/tasks.go
            option    | docker.isolation                   | Config.isolation                   | >= 1.5    | v1.5.0:drivers/docker/config.go
            block     | task.identity                      | Tasks.Identity                     | >= 1.5    | v1.5.0:api/tasks.go
            block     | upstreams.config                   | Upstreams.Config                   | >= 1.5    | v1.5.0:api/consul.go
            attribute | logs.enabled                       | LogConfig.Enabled                  | >= 1.5.4  | v1.5.4:api/tasks.go
            block     | sidecar_service.meta               | SidecarService.Meta                | >= 1.5.4  | v1.5.4:api/consul.go
            attribute | logs.disabled                      | LogConfig.Disabled                 | >= 1.5.5  | v1.5.5:api/tasks.go
            option    | docker.group_add                   | Config.group_add                   | >= 1.5.7  | v1.5.7:drivers/docker/config.go
            attribute | check.tls_server_name              | Checks.TLSServerName               | >= 1.6    | v1.6.0:api/services.go
            attribute | job.node_pool                      | Job.NodePool                       | >= 1.6    | v1.6.0:api/jobs.go
            attribute | region.node_pool                   | Regions.NodePool                   | >= 1.6    | v1.6.0:api/jobs.go
            attribute | vault.disable_file                 | Vault.DisableFile                  | >= 1.6    | v1.6.0:api/tasks.go
            attribute | periodic.crons                     | Periodic.Specs                     | >= 1.6.2  | v1.6.2:api/jobs.go
            attribute | restart.render_templates           | RestartPolicy.RenderTemplates      | >= 1.6.2  | v1.6.2:api/tasks.go
            attribute | upstreams.destination_peer         | Upstreams.DestinationPeer          | >= 1.6.2  | v1.6.2:api/consul.go
            attribute | upstreams.destination_type         | Upstreams.DestinationType          | >= 1.6.2  | v1.6.2:api/consul.go
            attribute | upstreams.local_bind_socket_mode   | Upstreams.LocalBindSocketMode      | >= 1.6.2  | v1.6.2:api/consul.go
            attribute | upstreams.local_bind_socket_path   | Upstreams.LocalBindSocketPath      | >= 1.6.2  | v1.6.2:api/consul.go
            attribute | consul.cluster                     | Consul.Cluster                     | >= 1.7    | v1.7.0:api/consul.go
            attribute | identity.aud                       | Identities.Audience                | >= 1.7    | v1.7.0:api/tasks.go
            attribute | identity.change_mode               | Identities.ChangeMode              | >= 1.7    | v1.7.0:api/tasks.go
            attribute | identity.change_signal             | Identities.ChangeSignal            | >= 1.7    | v1.7.0:api/tasks.go
            attribute | identity.name                      | Identities.Name                    | >= 1.7    | v1.7.0:api/tasks.go
            attribute | identity.service_name              | Identities.ServiceName             | >= 1.7    | v1.7.0:api/tasks.go
            attribute | identity.ttl                       | Identities.TTL                     | >= 1.7    | v1.7.0:api/tasks.go
            block     | resources.numa                     | Resources.NUMA                     | >= 1.7    | v1.7.0:api/resources.go
            block     | service.identity                   | Services.Identity                  | >= 1.7    | v1.7.0:api/services.go
            block     | task.action                        | Tasks.Actions                      | >= 1.7    | v1.7.0:api/tasks.go
            block     | task.consul                        | Tasks.Consul                       | >= 1.7    | v1.7.0:api/tasks.go
            attribute | vault.cluster                      | Vault.Cluster                      | >= 1.7    | v1.7.0:api/tasks.go
            attribute | vault.role                         | Vault.Role                         | >= 1.7    | v1.7.0:api/tasks.go
            attribute | group.prevent_reschedule_on_lost   | TaskGroups.PreventRescheduleOnLost | >= 1.7.2  | v1.7.2:api/tasks.go
            attribute | check.failures_before_warning      | Checks.FailuresBeforeWarning       | >= 1.7.3  | v1.7.3:api/services.go
            attribute | consul.partition                   | Consul.Partition                   | >= 1.7.3  | v1.7.3:api/consul.go
            attribute | service.cluster                    | Services.Cluster                   | >= 1.7.3  | v1.7.3:api/services.go
            attribute | vault.allow_token_expiration       | Vault.AllowTokenExpiration         | >= 1.7.3  | v1.7.3:api/tasks.go
            attribute | service.max_concurrent_requests    | Services.MaxConcurrentRequests     | >= 1.7.7  | v1.7.7:api/consul.go
            attribute | service.max_connections            | Services.MaxConnections            | >= 1.7.7  | v1.7.7:api/consul.go
            attribute | service.max_pending_requests       | Services.MaxPendingRequests        | >= 1.7.7  | v1.7.7:api/consul.go
            block     | service.request_headers            | Services.RequestHeaders            | >= 1.7.7  | v1.7.7:api/consul.go
            block     | service.response_headers           | Services.ResponseHeaders           | >= 1.7.7  | v1.7.7:api/consul.go
            block     | service.tls                        | Services.TLS                       | >= 1.7.7  | v1.7.7:api/consul.go
            block     | tls.sds                            | TLS.SDS                            | >= 1.7.7  | v1.7.7:api/consul.go
            attribute | upstreams.destination_partition    | Upstreams.DestinationPartition     | >= 1.7.7  | v1.7.7:api/consul.go
            attribute | artifact.insecure                  | Artifacts.GetterInsecure           | >= 1.8    | v1.8.0:api/tasks.go
            block     | group.disconnect                   | TaskGroups.Disconnect              | >= 1.8    | v1.8.0:api/tasks.go
            block     | job.ui                             | Job.UI                             | >= 1.8    | v1.8.0:api/jobs.go
            block     | proxy.transparent_proxy            | Proxy.TransparentProxy             | >= 1.8    | v1.8.0:api/consul.go
            option    | raw_exec.cgroup_v1_override        | Config.cgroup_v1_override          | >= 1.8    | v1.8.0:drivers/rawexec/driver.go
            option    | raw_exec.cgroup_v2_override        | Config.cgroup_v2_override          | >= 1.8    | v1.8.0:drivers/rawexec/driver.go
            block     | sidecar_task.volume_mount          | SidecarTask.VolumeMounts           | >= 1.8    | v1.8.0:api/consul.go
            block     | task.schedule                      | Tasks.Schedule                     | >= 1.8    | v1.8.0:api/tasks.go
            attribute | volume_mount.selinux_label         | VolumeMounts.SELinuxLabel          | >= 1.8    | v1.8.0:api/tasks.go
            attribute | check.notes                        | Checks.Notes                       | >= 1.8.1  | v1.8.1:api/services.go
            option    | docker.container_exists_attempts   | Config.container_exists_attempts   | >= 1.8.1  | v1.8.1:drivers/docker/config.go
            option    | docker.oom_score_adj               | Config.oom_score_adj               | >= 1.8.1  | v1.8.1:drivers/docker/config.go
            option    | raw_exec.oom_score_adj             | Config.oom_score_adj               | >= 1.8.1  | v1.8.1:drivers/rawexec/driver.go
            block     | network.cni                        | Networks.CNI                       | >= 1.8.2  | v1.8.2:api/resources.go
            attribute | resources.secrets                  | Resources.SecretsMB                | >= 1.8.3  | v1.8.3:api/resources.go
            attribute | identity.filepath                  | Identities.Filepath                | >= 1.9    | v1.9.0:api/tasks.go
            attribute | numa.devices                       | NUMA.Devices                       | >= 1.9    | v1.9.0:api/resources.go
            attribute | port.ignore_collision              | ReservedPorts.IgnoreCollision      | >= 1.9    | v1.9.0:api/resources.go
            attribute | artifact.chown                     | Artifacts.Chown                    | >= 1.9.2  | v1.9.2:api/tasks.go
            option    | exec.work_dir                      | Config.work_dir                    | >= 1.9.2  | v1.9.2:drivers/exec/driver.go
            option    | raw_exec.work_dir                  | Config.work_dir                    | >= 1.9.2  | v1.9.2:drivers/rawexec/driver.go
            option    | java.work_dir                      | Config.work_dir                    | >= 1.9.2  | v1.9.2:drivers/java/driver.go
            block     | service.weights                    | Services.Weights                   | >= 1.9.2  | v1.9.2:api/services.go
            option    | raw_exec.denied_envvars            | Config.denied_envvars              | >= 1.10   | v1.10.0:drivers/rawexec/driver.go
            attribute | volume.sticky                      | Volumes.Sticky                     | >= 1.10   | v1.10.0:api/tasks.go
            attribute | template.once                      | Templates.Once                     | >= 1.10.2 | v1.10.2:api/tasks.go
            option    | docker.cgroupns                    | Config.cgroupns                    | >= 1.10.3 | v1.10.3:drivers/docker/config.go
            attribute | service.kind                       | Services.Kind                      | >= 1.10.3 | v1.10.3:api/services.go
            block     | group.secret                       | Tasks.Secrets                      | >= 1.11   | v1.11.0:jobspec2/hcl_conversions.go
            block     | job.secret                         | Tasks.Secrets                      | >= 1.11   | v1.11.0:jobspec2/types.config.go
            block     | task.secret                        | Tasks.Secrets                      | >= 1.11   | v1.11.0:api/tasks.go
            block     | sidecar_task.identity              | SidecarTask.Identities             | >= 1.11.1 | v1.11.1:api/consul.go
            option    | qemu.emulator                      | Config.emulator                    | >= 1.11.1 | v1.11.1:drivers/qemu/driver.go
            option    | qemu.machine_type                  | Config.machine_type                | >= 1.11.1 | v1.11.1:drivers/qemu/driver.go
            attribute | group.max_run_duration             | TaskGroups.MaxRunDuration          | >= 2.0.3  | v2.0.3:api/tasks.go
            attribute | identity.extra_claims              | Identities.ExtraClaims             | >= 2.0.3  | v2.0.3:api/tasks.go
            attribute | change_script.run_on_first_render  | ChangeScript.RunOnFirstRender      | >= 2.0.5  | v2.0.5:api/tasks.go
            attribute | job.consul_token                   | Job.ConsulToken                    | < 1.10    | v1.9.7:api/jobs.go
            attribute | job.vault_token                    | Job.VaultToken                     | < 1.10    | v1.9.7:api/jobs.go
            value     | a job without datacenters          | Missing job datacenters            | >= 1.5    | v1.5.0:nomad/structs/structs.go
            value     | per_alloc in a host volume         | do not support per_alloc           | >= 1.5    | v1.5.0:nomad/structs/volumes.go
            value     | several identity blocks            | Duplicate identity block           | >= 1.7    | v1.7.0:api/tasks.go
            value     | memory_max = -1                    | MemoryMaxMB value (-1)             | >= 1.7.3  | v1.7.3:nomad/structs/structs.go
            value     | tls_skip_verify in a Nomad check   | tls_skip_verify may only be set    | >= 1.9.6  | v1.9.6:nomad/structs/services.go
            value     | access_mode in a host volume       | cannot have an access mode         | >= 1.10   | v1.10.0:nomad/structs/volumes.go
            value     | attachment_mode in a host volume   | cannot have an attachment mode     | >= 1.10   | v1.10.0:nomad/structs/volumes.go
            value     | address_mode = "alloc_ipv6"        | "alloc_ipv6"                       | >= 1.10.4 | v1.10.4:nomad/structs/services.go
            """.lines().map(JobSetting::row).toList();

    /** What a setting is, and so how other versions refuse it. */
    public enum Kind {
        /** A syntax error in HCL; silently dropped from JSON. */
        BLOCK,
        /** Like a block. */
        ATTRIBUTE,
        /** An option of a driver: Nomad takes the job, and its task fails. */
        OPTION,
        /** Nomad refuses the job. */
        VALUE
    }

    private static JobSetting row(String line) {
        String[] cells = line.split(" +\\| ", -1);
        return new JobSetting(
                Kind.valueOf(cells[0].toUpperCase(Locale.ROOT)),
                cells[1],
                cells[2],
                new VersionRange(cells[3]),
                cells[4]);
    }
}

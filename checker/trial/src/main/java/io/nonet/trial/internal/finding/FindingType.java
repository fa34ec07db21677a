package io.nonet.trial.internal.finding;

import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that a trial can find. The terminal, the page, JSON, SARIF, the key {@code accept} and {@code docs/generated/findings.md} follow from this
 * table. A name is released as its id, so it cannot change.
 */
public enum FindingType {
    FAILED_REQUESTS(
            Gravity.TEMPORARY,
            Accept.YES,
            "Requests failed although nothing had crashed, as in a drain or an update. After a crash, it means"
                    + " that a new instance was listed as healthy and failed its requests for too long.",
            "If a few fail each time an instance stops, add a `shutdown_delay`. If many fail in a row, set"
                    + " `max_parallel = 1` in `update`, or start a `canary` first. If they fail when an"
                    + " instance starts, give the service a `check` that asks what its callers ask. A single"
                    + " instance cannot answer while it is replaced, so run two, or allow the outage with"
                    + " `--max-outage`."),
    OUTAGE(
            Gravity.TEMPORARY,
            Accept.YES,
            "No request got a good response for more than 5 s, or for more than your `--max-outage`. For a service"
                    + " that gets no requests, it means that no instance was healthy.",
            "Run at least two instances, `spread` them over the clients, and replace one at a time. If the job"
                    + " must have [a single instance](verdicts.md#a-single-instance), the note `downtime` tells which timers added up to the"
                    + " outage. Shorten those, and say with `--max-outage` how much you accept."),
    CHECK_FAILED(
            Gravity.TEMPORARY,
            Accept.YES,
            "The command of your `--check` failed after the disturbance, or during it when it should have passed."
                    + " The text has its first error. If it only failed briefly during a crash, this is a note.",
            "Fix what your check has found. If the check itself fails in any short outage, let it test"
                    + " `NONET_PHASE` and judge only `after`."),
    DEPENDENCY(
            Gravity.TEMPORARY,
            Accept.YES,
            "A service that the group calls was slow or gone. Meanwhile the group did not answer, was restarted or"
                    + " failed your check, or it did not recover afterwards. A response with an error counts as a"
                    + " response. If the group coped, this is a note that tells how.",
            "Give its calls a time-out, and let its health check ask only about the instance itself."),
    NOT_BACK(
            Gravity.LASTING,
            Accept.YES,
            "Requests still failed after the job's time to recover had passed. Often a task still uses the address"
                    + " of an instance that has moved.",
            "Make the program look up its services again, and reconnect, when a connection fails."),
    UNHEALTHY(
            Gravity.LASTING,
            Accept.YES,
            "The job did not get all of its instances back in good health within about two minutes. The text says"
                    + " what was missing.",
            "Read the output of its tasks in the folder of the run. If Nomad gave up on the instance, allow more"
                    + " attempts in the blocks `restart` and `reschedule`."),
    RESTART_LOOP(
            Gravity.LASTING,
            Accept.YES,
            "A task restarted several times, and did so again after the job had looked healthy.",
            "Remove the cause that the result names."),
    CANNOT_RESTART(
            Gravity.LASTING,
            Accept.YES,
            "A task did not start again after SIGKILL, so Nomad had to replace the whole instance. A killed"
                    + " program often leaves a lock, a socket or a file with its process id behind.",
            "Make the program, or its start script, remove stale lock, socket and PID files."),
    HANGS(
            Gravity.LASTING,
            Accept.YES,
            "A task hung, and Nomad did not restart it. Nomad sees only that its process is there.",
            "Give its service a `check` that needs a response, such as one of the type `http`, and a `check_restart`."),
    GIVEN_UP(
            Gravity.LASTING,
            Accept.YES,
            "A task that fails again and again uses up its attempts, and Nomad then neither restarts nor replaces it, or only after hours. It stays away when the reason for its failures is long gone.",
            "In a service job, set `unlimited = true` in `reschedule`. In a system job, set `mode = \"delay\"` in `restart`. With that mode, keep the `interval` short."),
    NOT_REPLACED(
            Gravity.LASTING,
            Accept.YES,
            "A client was away, and the job did not run with its full count on the other clients in time. The text"
                    + " says what was missing.",
            "Check that the group's constraints, volumes and static ports allow another client, and that a new"
                    + " instance can start without the old one."),
    REPLACED(
            Gravity.LASTING,
            Accept.YES,
            "Nomad replaced an instance although the fault affected no task, as when a leader or a Consul agent"
                    + " was lost. The job depends on Consul or Nomad more than it needs to.",
            "Let the program ride out errors of their APIs instead of exiting. If there is a `check_restart`,"
                    + " raise its `limit`."),
    STUCK_DRAIN(
            Gravity.LASTING,
            Accept.YES,
            "A drain did not end by itself, so an operator would have to force it with a deadline. Nomad moves the"
                    + " next instance only when the last replacement is healthy.",
            "Leave room for one client's instances: lower the `count`, or relax the constraint that rules out the"
                    + " other clients. If `migrate` has `max_parallel = 0`, set it to 1."),
    STUCK_UPDATE(
            Gravity.LASTING,
            Accept.YES,
            "Nomad did not finish rolling out a version, because its instances could not be placed or did not get"
                    + " healthy. The text says which.",
            "A canary needs room beside the old instances, which a static port or `distinct_hosts` may deny it. If"
                    + " Nomad gave up on instances that are only slow to start, raise `healthy_deadline`."),
    UNSAFE_CHANGE(
            Gravity.LASTING,
            Accept.NO,
            "A step of a rehearsal has failed: an agent would not start or did not come back, work could not start again, requests failed for longer than without the change, a service can no longer be looked up, a host volume has another folder, the stored state differs, or a setting had no effect.",
            "The text names the step, and the settings or versions that differ. Correct the change, and rehearse it again."),
    NO_WAY_BACK(
            Gravity.LASTING,
            Accept.NO,
            "A step has failed while a rehearsal took its change back.",
            "Do not count on going back in production. The text names the step."),
    LEFT_OVER(
            Gravity.LASTING,
            Accept.YES,
            "An allocation has ended, but one of its processes still runs, or its service is still in Consul.",
            "A process usually stays because it has detached itself from its task. Run the program in the"
                    + " foreground, and start it with `exec` in a script. If a service stays, read the logs of that"
                    + " client's agents in the run's folder."),
    TEMPLATE_GAVE_UP(
            Gravity.LASTING,
            Accept.YES,
            "Consul, Nomad or Vault was away for so long that a template used up its retries. Nomad then killed the task,"
                    + " and no replacement can start until they are back.",
            "No line of the job file helps. Let the clients retry for ever, with `consul_retry { attempts = 0 }`, `nomad_retry { attempts = 0 }`"
                    + " or `vault_retry { attempts = 0 }` in the block `client { template { \u2026 } }` of [their"
                    + " configuration](clusters.md#your-own-agent-configuration)."),
    CHANGED_PORT(
            Gravity.LASTING,
            Accept.YES,
            "With [`--from`](try.md#test-a-deployment-and-its-rollback), the new version lacks a static port of the old one. Callers that know"
                    + " the number lose the service.",
            "Keep both ports until they have moved."),
    REMOVED_SERVICE(
            Gravity.LASTING,
            Accept.YES,
            "With `--from`, the new version lacks a service of the old one. Callers that look it up find nothing.",
            "Register both names until they have moved."),
    BAD_RELEASE_ACCEPTED(
            Gravity.LASTING,
            Accept.YES,
            "Nomad took a [broken version](try.md#test-a-deployment-and-its-rollback) for a good one, and rolled it out to every instance.",
            "Give the service a `check`, and use `health_check = \"checks\"` in `update`. If the version died after"
                    + " a while, raise `min_healthy_time`. Before Nomad 1.11, system jobs have no deployments, so no"
                    + " line of their file helps."),
    NOT_REVERTED(
            Gravity.LASTING,
            Accept.YES,
            "A broken version replaced all old instances, and Nomad did not go back. The service is down until an"
                    + " operator acts.",
            "Set `auto_revert = true` in `update`, and keep old instances running with a `canary` or a lower"
                    + " `max_parallel`."),
    WORK_REPEATED(
            Gravity.LASTING,
            Accept.YES,
            "The work of a batch job was finished twice, or was begun again although its file forbids that or nothing had crashed. This is only a note if your own check passed afterwards.",
            "Nomad runs work at least once, whatever the file says. Make it safe to repeat, or let each run take a lock and record that it is done. Show that with `--check`."),
    CANNOT_RUN(
            Gravity.LASTING,
            Accept.YES,
            "The job cannot run as it is described. For example, its file is invalid, a variable has no value, or [your own agents would refuse it](job-needs.md#on-your-own-clients).",
            "`nonet try --dry-run` shows the same within seconds. Give the job what it lacks, or let"
                    + " [stand-ins](job-needs.md) make it up."),
    RENDER_FAILED(
            Gravity.LASTING,
            Accept.YES,
            "The job's `render` command in `nonet.yaml` failed. The text has its output.",
            "Run the command yourself, with the path of the template in `NONET_FILE`, and check that its program"
                    + " is installed where Nonet runs."),
    REGRESSION(
            Gravity.LASTING,
            Accept.YES,
            "Since your change the job lacks something, such as a file, a value or a port. Nonet could run it all the same, and your cluster may not.",
            "Correct the name, or give the job what it lacks. See [what gets no placeholder](ci.md#regressions)."),
    NOT_STARTED(
            Gravity.LASTING,
            Accept.YES,
            "The job did not become healthy, before anything was disturbed. The text tells why, such as a task's"
                    + " exit code and last output, or the reason why Nomad could not place it."
                    + " [Verdicts](verdicts.md#a-job-that-does-not-start) says how long Nonet waits. It may also be"
                    + " that a setting, such as `cache` or `from`, does not fit the job.",
            "Try the job alone with `--against none`. If it starts only with `--stand-ins`, the application lacks"
                    + " something, such as a key or a secret."),
    NOT_SURVIVED(
            Gravity.LASTING,
            Accept.NO,
            "The job failed a disturbance, and no other failure describes how.",
            "Read the text, and the job's report."),
    WRITES_LOST(
            Gravity.LOSS,
            Accept.YES,
            "A database or a broker acknowledged records that were missing afterwards.",
            "If all older records are gone, put its data on a volume. If only the last ones are, make the server"
                    + " save before it acknowledges. If it is a cache, say so with `--cache SERVICE`."),
    WORK_LOST(
            Gravity.LOSS,
            Accept.YES,
            "A batch job ended before all its work was done, and Nomad does not run the rest.",
            "If the work is safe to repeat, allow `attempts` in `restart` and in `reschedule`, and let the program exit with an error when it is stopped. Else let something watch for runs that have failed."),
    RECORDS_SPLIT(
            Gravity.LOSS,
            Accept.YES,
            "The instances of a service acknowledged records, and some instances lack what others have. Each"
                    + " keeps its own data, so callers find a record only by luck.",
            "Keep the data in a database or on storage that all instances share, or run a single instance. If"
                    + " it is a cache, or callers know which instance has what, say so with `--cache SERVICE`."),
    DATA_LEFT_BEHIND(
            Gravity.LOSS,
            Accept.YES,
            "The replacement of an instance started without files that the old one had written. This is only a"
                    + " note if your own check passed afterwards.",
            "Keep the data in a host `volume` or on shared storage. An `ephemeral_disk` with `migrate = true` is"
                    + " enough for drains and updates, but not for a lost client. If the job does not need the"
                    + " files, say so with `--cache /PATH`."),
    UNUSED_VOLUME(
            Gravity.LOSS,
            Accept.YES,
            "All volumes of a task stayed empty, while the task created directories or files in its container, which each restart discards. An idle program shows no more of where it will store its data.",
            "Look up where the program stores its data, and make that path and the mount agree. If the volume need not be used, say so with `--cache /PATH`."),
    DATA_NOT_USED(
            Gravity.LOSS,
            Accept.YES,
            "The old files are still there, but the replacement has made new ones beside them. This is only a note"
                    + " if your own check passed afterwards.",
            "The usual reason is a folder that is named after the container's host name, which is new each time."
                    + " Give the task a fixed `hostname`."),
    DATA_SHRUNK(
            Gravity.LOSS,
            Accept.YES,
            "After a restart, a data file was smaller or gone, and nothing beside it had taken its place. This is"
                    + " only a note if your own check passed afterwards.",
            "Make sure that the program does not create its files anew at each start. If it only tidied up, show"
                    + " that with `--check`."),
    INCONCLUSIVE(
            Gravity.DOUBT,
            Accept.NO,
            "The job got no verdict because your host, the cluster or Nonet has failed. The text says how.",
            "Remove the reason, and try again."),
    CLUSTER_TROUBLE(
            Gravity.DOUBT,
            Accept.NO,
            "The job failed while your host was too busy, or while a node failed that Nonet had not disturbed,"
                    + " and [that can explain the failure](verdicts.md#a-busy-host).",
            "Try again with less running, or with `--parallel 1`."),
    IMAGE_PULL(
            Gravity.DOUBT,
            Accept.NO,
            "The job failed while a client had to pull an image, so the registry may be to blame.",
            "Write the image's name into the job file, so that Nonet can [hand it to the clients](job-needs.md#images)"
                    + " beforehand."),
    CONTROL_FAILED(
            Gravity.DOUBT,
            Accept.NO,
            "The job failed on a version of Consul or Nomad that Nonet was never tested with, and a known-good job of"
                    + " Nonet's own did not pass either.",
            "Run `nonet selftest` with that version, or try the job on the default versions."),
    CHANGE_NOT_CHECKED(
            Gravity.DOUBT,
            Accept.NO,
            "The job has changed, but the run has not checked it: it was not rendered, an accepted finding ended it early, or its file has dropped out of `nonet.yaml`.",
            "Add `--render` to a dry run, fix what was accepted, or [list the file again](ci.md#moved-and-deleted-jobs). Or [exclude](ci.md#exclude-files) the file, with a reason."),
    UNSUPPORTED(
            Gravity.DOUBT,
            Accept.YES,
            "Your host lacks something that the job needs, such as an image that it cannot pull.",
            "The text says what to do. If your CI will never have that, accept this finding with a `text`."),
    SKIPPED(
            Gravity.DOUBT,
            Accept.YES,
            "You named a disturbance that would affect nothing in this job, or for which the cluster has too few"
                    + " nodes.",
            "Remove it from `--against`, or use a larger cluster."),
    WORK_TOO_SHORT(
            Gravity.DOUBT,
            Accept.YES,
            "The work of a batch job has run well, but it ends within 2 s, before a disturbance can hit it. So Nonet has tried none.",
            "If it is always that short, only run it, with `--against none`. Otherwise give it more to do, with `--var`, `--meta` or `--payload`."),
    MISSING_SERVICE(
            Gravity.DOUBT,
            Accept.YES,
            "The job looks up a service that none of the tried jobs provides.",
            "Try it together with the job that does. If it works without that service, show that with a"
                    + " `--request` or a `--check`."),
    REFUSED_CALL(
            Gravity.DOUBT,
            Accept.YES,
            "The job failed after Nonet had refused a call to a host outside the cluster, so it may only lack that host.",
            "Point the job at a service in the cluster. If it may call that host, add `--allow HOST`."),
    NOT_SHOWN(
            Gravity.DOUBT,
            Accept.YES,
            "The disturbance ran, but proved nothing about this job. For example, a fault met no call, or the job"
                    + " refused one of Nonet's placeholders.",
            "The text says why, and names the option that helps if there is one, such as `--hold`."),
    NOT_CHECKED(
            Gravity.DOUBT,
            Accept.YES,
            "The job came back, but it got no request and no check, so nothing shows that it works.",
            "Give it a `--request` or a `--check`."),
    WORK_NOT_CHECKED(
            Gravity.DOUBT,
            Accept.NO,
            "A group without a service, such as a worker, was interrupted. No request can show whether it lost any"
                    + " work.",
            "Give a `--check` that looks at its results."),
    UNANSWERED_SERVICE(
            Gravity.GAP,
            Accept.YES,
            "A service has given no good response to any request. Nonet could not ask it, its port leads nowhere, or it answered a guessed request only with errors such as 404.",
            "Give it a `--request` that succeeds, or a `--check`. To leave it out, name another with `--service`."),
    UNMOUNTED_VOLUME(
            Gravity.GAP,
            Accept.YES,
            "An image declares a volume, and the job mounts nothing there. So the program probably keeps data"
                    + " in a place that each new container gets anew. Nonet then advises no second instance and no"
                    + " canary.",
            "Mount a `volume` at that path. If the job does not need the files, say so with `--cache /PATH`."),
    STRANDED_VOLUME(
            Gravity.GAP,
            Accept.YES,
            "An instance has moved to another client, and its volume or bind mount has not. That was empty, so no loss was seen.",
            "Tie the group to one client with a `constraint`, or use shared storage. If your clients share that path, say so with `--volume-on NAME=shared`."),
    EMPTY_VOLUME(
            Gravity.GAP,
            Accept.YES,
            "All volumes of a task stayed empty, and nothing shows where it would store its data.",
            "Make it write with `--records` or `--check`. If the volume need not be used, say so with `--cache /PATH`."),
    WRITES_AT_STOP(
            Gravity.GAP,
            Accept.YES,
            "A program writes files only when it is told to stop. So it probably keeps state in its memory"
                    + " until then. Nonet then advises no second instance and no canary.",
            "Test with `--records` what a crash loses. If the job does not need the files, say so with"
                    + " `--cache /PATH`."),
    DATA_NOT_CHECKED(
            Gravity.GAP,
            Accept.YES,
            "A group has written files that may be data, and nothing shows that it still had them after its restart.",
            "Test its data with `--records` or `--check`. If the job does not need the files, say so with `--cache /PATH`."),
    NO_WRITES(
            Gravity.GAP,
            Accept.YES,
            "Nonet could not write to a database or a broker, for example because its credentials were refused.",
            "Remove the reason in the text, check the data with `--records` or `--check`, or do without writes by `--no-writes`."),
    LUCKY_STOP(
            Gravity.GAP,
            Accept.YES,
            "No request failed, although instances stopped without a `shutdown_delay`. Nonet cannot force the bad moment behind a load balancer, for writes, or for a slow service.",
            "Add the `shutdown_delay` that the result advises."),
    LUCKY_RESTART(
            Gravity.GAP,
            Accept.YES,
            "A template restarted several instances at once, and no request happened to meet that moment.",
            "Let the program reload its file, with `change_mode = \"signal\"`."),
    POLLING_BALANCER(
            Gravity.GAP,
            Accept.YES,
            "The tags of a service send its callers through Traefik, which by default uses a stopped instance for up to 17 s. The `shutdown_delay` is shorter, and Nonet asked the service directly.",
            "Test it with `--through traefik`, or with `--through traefik-fast` if yours watches the catalog. Or raise the `shutdown_delay` to 20 s."),
    YOUNG_ALLOCATION(
            Gravity.GAP,
            Accept.YES,
            "A task restarted within the `grace` of a `check_restart` whose service is in the group. That"
                    + " grace counts from the start of the allocation, so an older one does not have it. Nonet waits for the end of a grace of up to 2 min.",
            "Move the service into the task, where the grace begins again with each start."),
    SETTING_LEFT_OUT(
            Gravity.GAP,
            Accept.YES,
            "The job or an agent ran without a setting of its file that may change where or how the job runs, such as one of a newer Nomad.",
            "Choose the version that knows the setting with `--nomad` or `--consul`, or take the other step that the text names."),
    VERSION_NOT_NAMED(
            Gravity.GAP,
            Accept.YES,
            "You have named no version of Nomad, and the verdict rests on something that the default version does and [current ones do not](generated/version-differences.md).",
            "Name the version that you run, with `--nomad` or in `nonet.yaml`. If that is the default version, name it all the same."),
    ACCESS_ADDED(
            Gravity.GAP,
            Accept.YES,
            "Your Consul denies by default, and the job has used an access that Nonet's own tokens give and your agents' files do not.",
            "Add the setting that the text names to your agents' files. If your agents get that token in another way, name it in a further file; any value will do."),
    NOT_RENDERED(
            Gravity.GAP,
            Accept.YES,
            "The file is a template, and Nonet has not seen the job that it stands for.",
            "Give it a [render command](job-needs.md#job-files-that-are-templates), and add `--render` to a dry run."),
    NOT_REHEARSED(
            Gravity.GAP,
            Accept.YES,
            "These settings differ, and the cluster did not get them. Nonet has only its own addresses and certificates, and cannot change the roles of running nodes.",
            "Rehearse the change without them, and test them in another way."),
    NEEDED_HELP(
            Gravity.GAP,
            Accept.NO,
            "In a scenario, the agents did not find each other again until Nonet made them join.",
            "Run it again. If it recurs, the text tells what an operator would have to repair."),
    TEMPLATE_RESTART(
            Gravity.CAUSE,
            Accept.NO,
            "A template restarted the tasks because its input changed. Nomad restarts them all at about the same"
                    + " time, and leaves them listed as healthy.",
            "Let the program reload a file, with `change_mode = \"signal\"`. A `splay` only makes it rare"
                    + " that all instances are down together, so Nonet tries that moment."),
    UNSTABLE_TEMPLATE(
            Gravity.CAUSE,
            Accept.NO,
            "A template renders a different text each time, and so restarts its task although no value has changed.",
            "Remove `timestamp`, or whatever else changes each time, from the templates of the task. A `splay` does not help."),
    ADDRESS_IN_ENV(
            Gravity.CAUSE,
            Accept.NO,
            "A template puts the address of a service into the environment, so all instances restart whenever that service moves or fails a check.",
            "Let the program look the service up at run time, by DNS or in a file that it reloads. Another `change_mode` alone would leave it with a stale address."),
    STALE_TEMPLATE(
            Gravity.CAUSE,
            Accept.NO,
            "A template lists the addresses of a service, and the task went on using the old ones.",
            "Put the template into a task that keeps running, mount its folder and not its file, and replace `change_mode = \"noop\"`. With `\"signal\"`, check that the program reloads on that signal."),
    EARLY_CHECK(
            Gravity.CAUSE,
            Accept.NO,
            "A new instance counted as healthy before it could answer.",
            "Let the check ask what callers ask, on the same port."),
    MISSING_CHECK(
            Gravity.CAUSE,
            Accept.NO,
            "A service has no `check`, so a new instance was listed as soon as its task had started, before it could answer.",
            "Give the service a `check` that asks what callers ask, on the same port."),
    GROUPS_UPDATED_TOGETHER(
            Gravity.CAUSE,
            Accept.NO,
            "Groups that share a service were down together in an update. Nomad updates all groups of a job"
                    + " at once, and `max_parallel` counts only within a group.",
            "Make the members instances of one group, with a `count`, and with `per_alloc` for their volumes."
                    + " Or give each a job of its own, and update one after the other. No delay and no canary helps."),
    SPLIT_BRAIN(
            Gravity.CAUSE,
            Accept.NO,
            "A member of a replicated store acknowledged writes while it was cut off from its peers. The"
                    + " store dropped them when the members met again.",
            "No line of the job file helps. Let the store acknowledge a write only when a peer has it, too."
                    + " Redis cannot do that for each write by itself: `min-replicas-to-write` only shortens the time in"
                    + " which writes are lost."),
    ONE_WRITER(
            Gravity.CAUSE,
            Accept.NO,
            "Only one instance of a store takes writes. Its replicas neither take them while it is away, nor"
                    + " keep what it has lost.",
            "Let the primary save each write on a volume before it acknowledges it. For the time without"
                    + " writes, add a failover such as Sentinel or Patroni, or accept it with `--max-outage`."),
    STALE_REPLICA(
            Gravity.CAUSE,
            Accept.NO,
            "A replica passes its checks, but no longer gets the records of its primary.",
            "Let the server resume its replication by itself. Nomad runs no prestart or poststart task again"
                    + " when it restarts a task that has crashed. Let the check fail while the replica lags."),
    UNSHARED_DATA(
            Gravity.CAUSE,
            Accept.NO,
            "Each instance of a store has records of its own. Callers find them only there, and they end with that instance.",
            "Run a single instance with a volume, keep the data in a shared database, or let the servers replicate and give each a volume. If it is a cache, say so with `--cache SERVICE`."),
    UNSAVED_WRITES(
            Gravity.CAUSE,
            Accept.NO,
            "Acknowledged records were lost, although no file with data was left behind.",
            "Let the program save each record before it acknowledges it, on a disk that is kept. If it is a cache, say so with `--cache SERVICE`."),
    NOTHING_MOUNTED(
            Gravity.CAUSE,
            Accept.NO,
            "Records were lost, and the job mounts nothing where the image declares its volume.",
            "Mount a volume there, and let the server save each write. If it is a cache, say so with `--cache SERVICE`."),
    WRONG_MOUNT(
            Gravity.CAUSE,
            Accept.NO,
            "Data was lost, and the job has a volume that is mounted at another path than its data, or not at all.",
            "Mount that volume where the data is, or point the program at the volume."),
    MOVED_MOUNT(
            Gravity.CAUSE,
            Accept.NO,
            "Data was lost in a release or a rollback, and the two versions mount a volume at different paths.",
            "Mount the volume at the same path in both versions, or point the program at the new path."),
    VOLUME_USED_TWICE(
            Gravity.CAUSE,
            Accept.NO,
            "Two copies of a server worked on the same volume at the same time, and records were lost.",
            "Remove the `canary` from the block `update`, so that the old instance stops before the new one"
                    + " starts. Accept that outage with `--max-outage`."),
    NO_QUORUM(
            Gravity.CAUSE,
            Accept.NO,
            "A store has two members, and needs a majority of them for a write. So it stops when either is" + " away.",
            "Run three members, on three clients."),
    OLD_VERSION_BROKEN(
            Gravity.CAUSE,
            Accept.NO,
            "The old instances began to answer with errors once a prestart task of their replacement had run,"
                    + " such as a migration of the database. Or the old version does so after a rollback.",
            "No line of the job file helps. Make the change in two releases: first add what the new version"
                    + " needs, and later remove what only the old one needed."),
    CHECK_RESTART(
            Gravity.CAUSE,
            Accept.NO,
            "Nomad restarted a task because of its `check_restart`.",
            "Raise `grace` or `limit`, and check only what a restart can fix. The `grace` of a service in the group"
                    + " counts from the start of the allocation, so move such a service into the task."),
    UNWATCHED_TASK(
            Gravity.CAUSE,
            Accept.NO,
            "No `check_restart` acted on a task that hung, or no check noticed the hang.",
            "Give the service a `check` that needs a response (`http`, `grpc` or `script`), and a `check_restart`."),
    BLIND_CHECK_RESTART(
            Gravity.CAUSE,
            Accept.NO,
            "The group has a `check_restart`, but its check passed while a task hung, or it restarts another task.",
            "Move the `check_restart` to a check that needs a response from that task (`http`, `grpc` or `script`)."),
    NOT_PREPARED_AGAIN(
            Gravity.CAUSE,
            Accept.NO,
            "Nomad restarted a task in its old allocation, as after a crash or a reboot. It runs no `prestart` or `poststart` task again for that, and downloads no artifact again.",
            "Do that work in the start script of the main task, or in a sidecar. Keep files that must outlast a reboot in `local` or `alloc`, or write them with a `template`. With `mode = \"fail\"` in `restart`, a task that cannot start is replaced by a whole new instance."),
    ENDED_BY_SIGNAL(
            Gravity.CAUSE,
            Accept.NO,
            "The signal by which a template tells its task of a change has ended the task.",
            "If a shell starts the program, let it do so with `exec`. Else use the `change_signal` on which the program reloads."),
    CHANGE_SCRIPT(
            Gravity.CAUSE,
            Accept.NO,
            "The script by which a template tells its task of a change has failed, or could not run.",
            "Fix the script, or use `change_mode = \"signal\"`. Without `fail_on_error` the task goes on, with its old settings."),
    STALE_LEASE(
            Gravity.CAUSE,
            Accept.NO,
            "After a reboot, the CNI plugin refused an instance its address in the bridge network, because it still had the old lease.",
            "Drain a client before you reboot it, or give the group the network mode `host`. Nomad 1.9.4 fixes this."),
    UNCHECKED_LOOKUP(
            Gravity.CAUSE,
            Accept.NO,
            "A template lists the instances of a service with `nomadService`, which does not look at their checks. So the group called one that was not ready.",
            "Register that service with the provider `consul`, and look it up with `service`. Or let the caller try the next instance when one fails, as nginx does with `proxy_next_upstream`."),
    GROUPS_ON_ONE_CLIENT(
            Gravity.CAUSE,
            Accept.NO,
            "Groups that share a service all ran on the client that was disturbed.",
            "Make them one group with a `count`. Or give the job a `constraint` with `distinct_hosts = true`, which counts for all its groups."),
    SYSTEM_UPDATE(
            Gravity.CAUSE,
            Accept.NO,
            "Nomad replaced all instances of a system job before any new one was healthy. Before Nomad 1.11 it does not wait for their health.",
            "Set `max_parallel = 1` in the `update` of the job, and a `stagger` that is longer than a stop and a start."),
    STOPPED_FIRST(
            Gravity.CAUSE,
            Accept.NO,
            "A service is in one task, and its requests need another that Nomad stopped earlier. Nomad stops the `leader` first, then"
                    + " the other main tasks, and then the sidecars.",
            "Move the service and its `shutdown_delay` into the group. That delay holds for all tasks."),
    RUN_POLICY(
            Gravity.CAUSE,
            Accept.NO,
            "The text tells by which rule Nomad has repeated the work of a batch job, or has not.",
            "Make the work safe to repeat, and allow `attempts` in `restart` and in `reschedule`. No line of the file makes Nomad run it exactly once."),
    LIMITED_RETRIES(
            Gravity.CAUSE,
            Accept.NO,
            "The clients give a template only so many retries when Consul, Nomad or Vault does not answer.",
            "The job file has no setting for this. Set `attempts = 0` for these retries in [the configuration of the clients](clusters.md#your-own-agent-configuration)."),
    ONLY_INSTANCE(
            Gravity.CAUSE,
            Accept.NO,
            "The group has one instance, and that was down while Nomad restarted or replaced it. Nonet has not seen that a second one would be safe.",
            "Say with `--max-outage` how long it may be down. Run two instances only if they keep no data of their own, and may work at the same time."),
    KILLED_IN_SHUTDOWN(
            Gravity.CAUSE,
            Accept.NO,
            "Nomad killed a task before it had shut down, and its replacement did not get healthy.",
            "Raise `kill_timeout` above the time that a shutdown takes, and check that the program gets the signal."),
    STOPPED_ON_RECONNECT(
            Gravity.CAUSE,
            Accept.NO,
            "Nomad marked the allocations of disconnected clients as lost, and stopped them all when the clients were back.",
            "Set `max_client_disconnect` in the group, or `lost_after` in its block `disconnect` from Nomad 1.8 on."),
    STALE_REGISTRATION(
            Gravity.CAUSE,
            Accept.NO,
            "Consul still lists an instance that has ended, since its service has no check.",
            "Give the service a `check`."),
    PORT_TAKEN(
            Gravity.CAUSE,
            Accept.NO,
            "A task could not listen, because its port was in use.",
            "Declare the port in `network`, and listen on `NOMAD_PORT_<label>`."),
    CLOSED_PORT(
            Gravity.CAUSE,
            Accept.NO,
            "A check calls a port on which no task listens. The text says where the task listens instead.",
            "Let the task listen on 0.0.0.0. For a container, set the port's `to`, and list the port in `ports`."),
    FAILING_CHECK(
            Gravity.CAUSE,
            Accept.NO,
            "A check of a task that runs has not passed since its start. The text has its last response.",
            "Correct the check, or what the task complains of."),
    TASK_WAITS(
            Gravity.CAUSE,
            Accept.NO,
            "Nomad has not started a task, since a template lacks its data or a prestart task has not ended.",
            "Supply the data, or let the prestart task end."),
    MISSED_DEADLINE(
            Gravity.CAUSE,
            Accept.NO,
            "An instance was not healthy for its `min_healthy_time` before its `healthy_deadline`.",
            "Raise `healthy_deadline` if the task only needs more time."),
    OUT_OF_MEMORY(Gravity.CAUSE, Accept.NO, "The kernel killed a task for lack of memory.", "Raise its `memory`."),
    VAULT_LOGIN(
            Gravity.CAUSE,
            Accept.NO,
            "Nomad killed a task that got no token from Vault. It does not restart such a task.",
            "Let `reschedule` replace it soon, and without a limit."),
    TASK_ENDED(
            Gravity.CAUSE,
            Accept.NO,
            "A task ended by itself, or Nomad could not run it.",
            "Read its last output, and its logs in the run's folder."),
    NOT_RESTARTED(
            Gravity.CAUSE,
            Accept.NO,
            "Nomad did not restart a task that had ended.",
            "Allow more `attempts` in `restart`, or use `mode = \"delay\"`."),
    DATA_STAYS(
            Gravity.CAUSE,
            Accept.NO,
            "The data stayed on one client, and the replacement started on another.",
            "Tie the group to that client with a constraint, or use shared storage."),
    WAITS_FOR_DEPENDENCY(
            Gravity.CAUSE,
            Accept.NO,
            "The group stopped answering while a service that it calls was slow or gone.",
            "Give the group's outgoing calls a shorter time-out than its own callers have. Do not call the dependency from the group's health check."),
    SETTING(
            Gravity.CAUSE,
            Accept.NO,
            "A setting of the job file, or the default of one that it leaves out, has led to the failure.",
            "Make the change that the result advises."),
    CUT_OFF(
            Gravity.CAUSE,
            Accept.NO,
            "Slow requests broke off because their instance ended.",
            "Make `shutdown_delay` longer than the slowest response, or let the program finish its requests within"
                    + " `kill_timeout`."),
    SPARE_CLIENT(
            Gravity.PREMISE,
            Accept.NO,
            "Each instance needs a client of its own, and a canary or a replacement ran on one more. The job"
                    + " passed with that client.",
            "Make sure that your own cluster has one client more than the group has instances."),
    NO_SPARE_CLIENT(
            Gravity.PREMISE,
            Accept.NO,
            "No other client could take an instance while its own was away.",
            "Keep a spare client in production, unless you can live with fewer instances."),
    PINNED(
            Gravity.PREMISE,
            Accept.NO,
            "Only one client can run the group, so nothing replaces it while that is away.",
            "Relax the constraint, unless the group's data lives there."),
    WAITS_FOR_CLIENT(
            Gravity.PREMISE,
            Accept.NO,
            "Nomad did not replace an unreachable instance, as the file asks.",
            "If it may run elsewhere, remove `replace = false` or `prevent_reschedule_on_lost`."),
    DRAIN_ON_SHUTDOWN(
            Gravity.PREMISE,
            Accept.NO,
            "A client drained itself when its agent was restarted, since it has `drain_on_shutdown` and leaves on the stop signal. Nomad does not make it eligible again.",
            "Let the job survive a drain, and run `nomad node eligibility -enable -self` after each restart."),
    PROVIDED(
            Gravity.PREMISE,
            Accept.NO,
            "The text tells how the cluster has provided something that the job file needs, or what Nomad makes of a setting. It is printed as a warning.",
            "Check that your own cluster does the same."),
    NOT_COVERED(
            Gravity.SCOPE,
            Accept.NO,
            "The text names something that the verdict does not speak of, such as a disturbance for which the cluster has too few nodes. It is printed as a warning.",
            "If it matters to you, the text says how to test it."),
    INCIDENT(
            Gravity.SCOPE,
            Accept.NO,
            "Something happened on the way that no verdict rests on, such as an attempt that was repeated. It is printed as a warning.",
            "Nothing, unless it recurs."),
    IGNORED_STOP_SIGNAL(
            Gravity.SCOPE,
            Accept.NO,
            "Nomad had to kill a task after its `kill_timeout`.",
            "Start the program with `exec`, or set the `kill_signal` that it handles."),
    TWO_AT_ONCE(
            Gravity.SCOPE,
            Accept.NO,
            "More copies of a group ran than its `count`.",
            "If they must not work at the same time, let each take a lock."),
    BEGUN_AGAIN(
            Gravity.SCOPE,
            Accept.NO,
            "Nomad began the interrupted work of a batch job again, from its start.",
            "Make sure that the work is safe to repeat, and show that with `--check`."),
    MISSED_LAUNCH(
            Gravity.SCOPE,
            Accept.NO,
            "A periodic job was launched less often than its schedule says.",
            "Let each run also do the work of those that were skipped."),
    NO_ARTIFACT(
            Gravity.SCOPE,
            Accept.NO,
            "No new instance could start while the server of an artifact was away. Nomad keeps no copy of a download.",
            "Put the artifact into the image, or on a server that is as available as the job must be."),
    SCALED_COUNT(
            Gravity.SCOPE,
            Accept.NO,
            "The group has a `count` beside its block `scaling`. Each run of the file sets it back to that count, whatever it was scaled to.",
            "Remove the `count`, or run the file with `-preserve-counts`."),
    RESTARTS(
            Gravity.SCOPE,
            Accept.NO,
            "The text tells when Nomad tries again after a task has hung, or has used up its attempts.",
            "Check that you can live with that time."),
    OTHER_VERSION(
            Gravity.SCOPE,
            Accept.NO,
            "The job has met something that [other versions of Nomad](generated/version-differences.md) do differently.",
            "Try it with your own version, by `--nomad`."),
    DUPLICATE_NAME(
            Gravity.SCOPE,
            Accept.NO,
            "Nomad gave two allocations the same name and index. That is a bug of Nomad.",
            "Do not tell instances apart by `NOMAD_ALLOC_INDEX`."),
    STALE_VALUE(
            Gravity.SCOPE,
            Accept.NO,
            "A task is not shown a changed value: its template has `change_mode = \"noop\"`, or is mounted as a single file.",
            "Make sure that the program reads the file again, or roll the job out."),
    NO_TOKEN(
            Gravity.SCOPE,
            Accept.NO,
            "New instances could not start while Vault was sealed.",
            "Avoid drains and updates while it is sealed."),
    FAILED_UPDATE(
            Gravity.SCOPE,
            Accept.NO,
            "Nomad gave an update up while Vault was sealed.",
            "Submit it again once Vault is unsealed."),
    STOPPED_WITHOUT_DELAY(
            Gravity.SCOPE,
            Accept.NO,
            "The version that was stopped has no `shutdown_delay`. The other version's delay does not apply to it.",
            "Expect failed requests once, in the release that adds the delay."),
    CANARY_USED(
            Gravity.SCOPE,
            Accept.NO,
            "Canaries got users' requests before their promotion.",
            "If they should not, give them `canary_tags` that your balancer ignores."),
    NOT_HIT(Gravity.SCOPE, Accept.NO, "The disturbance hit no instance of this group.", "Aim at it with `--service`."),
    CHANGE(
            Gravity.SCOPE,
            Accept.NO,
            "The text names the settings and versions that a rehearsal has changed, what the vendor says against them, the stand-ins for tokens and certificates, or the longest outage.",
            "Check that you meant to change them."),
    FAILS_ANYWAY(
            Gravity.SCOPE,
            Accept.NO,
            "The job has these findings whenever its instances are replaced, so they do not count against a change.",
            "`nonet try` tells more about them."),
    WAY_BACK(
            Gravity.SCOPE,
            Accept.NO,
            "The text says what is lost by going back to the old versions, which needs the snapshot from before the upgrade.",
            "Save a snapshot just before you upgrade."),
    FURTHER_STEP(
            Gravity.SCOPE,
            Accept.NO,
            "A rehearsal has done more than give the agents their files and restart them. Its result holds only with this step.",
            "Take this step in production, too."),
    RUNBOOK(
            Gravity.SCOPE,
            Accept.NO,
            "The text has the steps of a rehearsal in their order.",
            "Take the same steps in production."),
    PLAN(
            Gravity.SCOPE,
            Accept.NO,
            "The text names the settings that differ, and tells whether Nomad replaces the instances.",
            "Check that you meant to change them."),
    BAD_RELEASE(
            Gravity.SCOPE,
            Accept.NO,
            "The text tells what Nomad did with a broken version, and when.",
            "Check that you can live with that time."),
    RETRY(
            Gravity.CONTEXT,
            Accept.NO,
            "After each request that failed, the next one to another instance succeeded. So callers that try"
                    + " again once would have noticed nothing.",
            "If all your callers do that, as proxies usually do, say so with `--retry`."),
    DOWNTIME(
            Gravity.CONTEXT,
            Accept.NO,
            "A single instance was down. The text divides the time among the timers that made it up.",
            "Shorten the longest part, if it is the job's own."),
    LAST_EVENT(
            Gravity.CONTEXT,
            Accept.NO,
            "Requests failed, and Nonet knows no cause. The text has the last event of a task before the first of them.",
            "Start there in the timeline of the report."),
    PHASES(
            Gravity.CONTEXT,
            Accept.NO,
            "The text counts the failed requests for each phase of the rollout.",
            "Start with the phase that has the most."),
    CHANGED_VALUE(
            Gravity.CONTEXT,
            Accept.NO,
            "Nonet changed a key, a variable or a secret slightly.",
            "Remember that a server which checks the value, such as a password, has not learnt the new one."),
    SHORT_TIMERS(
            Gravity.CONTEXT,
            Accept.NO,
            "Nonet shortened the timers of templates, so that the trial need not wait for minutes.",
            "Expect the same to take longer in production."),
    CONTROL_PASSED(
            Gravity.CONTEXT,
            Accept.NO,
            "The job failed on an untested version, on which a known-good job of Nonet's own survived.",
            "Trust the failure."),
    WRITES(
            Gravity.DETAIL,
            Accept.NO,
            "All records that a database or a broker had acknowledged were still there.",
            "Nothing."),
    SINGLE_DOWNTIME(
            Gravity.DETAIL,
            Accept.NO,
            "Requests or checks failed only because a single instance was down.",
            "If recovery is all that the job needs, say so with [`--recovery`](verdicts.md#a-single-instance)."),
    NO_SECOND_INSTANCE(
            Gravity.DETAIL,
            Accept.NO,
            "A single instance was down, and a second might do harm. The text says why.",
            "Run two only if they may work at the same time, and share their data."),
    RUNS(Gravity.DETAIL, Accept.NO, "The text counts the runs or the launches of a batch job.", "Nothing."),
    KEPT_CONNECTIONS(
            Gravity.DETAIL,
            Accept.NO,
            "Connections that callers kept open have ended or hung.",
            "Make sure that your callers reconnect, repeat the request, and have a time-out."),
    OTHER_FILES(
            Gravity.DETAIL,
            Accept.NO,
            "The replacement lacks files that Nonet takes for logs or caches.",
            "If they are data, put them on a volume."),
    PROMOTED(
            Gravity.DETAIL,
            Accept.NO,
            "The file leaves canaries to an operator, so Nonet promoted them.",
            "Set `auto_promote = true` if nobody does that in production."),
    CANARY_UNUSED(
            Gravity.DETAIL,
            Accept.NO,
            "Canaries got no request before their promotion.",
            "Make sure that their check is strict, since nothing else tests them."),
    STAND_INS(
            Gravity.DETAIL,
            Accept.NO,
            "[Stand-ins](job-needs.md#stand-ins) ran in place of the tasks, so the result is about the job file alone.",
            "Run the job's own programs where you can."),
    UNUSED_ACCEPT(
            Gravity.WARNING,
            Accept.NO,
            "`nonet.yaml` accepts a finding that did not occur.",
            "If you have fixed it, remove the entry, so that the run fails if it comes back.");

    /**
     * How much a finding weighs, the gravest first. Whatever is neither a failure nor its cause may stand beside a verdict, and is one of
     * three things. A gap is something that the verdict's words cover and that was not shown, so it allows no pass. A premise is something
     * that the job file calls for. The scope is what ran, and what was seen meanwhile.
     */
    public enum Gravity {
        /** A failure in which data is gone. */
        LOSS,
        /** A failure that stays until somebody acts. */
        LASTING,
        /** A failure that ends by itself. */
        TEMPORARY,
        /** A gap that leaves its disturbance without a verdict. Of several in one result, the first of the table counts. */
        DOUBT,
        /** A gap of the whole trial, however its disturbances have ended. */
        GAP,
        /** It has led to a failure. */
        CAUSE,
        PREMISE,
        /** A part of the scope that is always told. */
        SCOPE,
        /** A part of the scope that helps to understand a result that is no yes. */
        CONTEXT,
        /** A part of the scope that only the full result has. */
        DETAIL,
        /** It is about {@code nonet.yaml}, and not about a job. */
        WARNING;

        public boolean isGap() {
            return this == DOUBT || this == GAP;
        }

        public boolean isFailure() {
            return compareTo(TEMPORARY) <= 0;
        }
    }

    /** Whether {@code nonet.yaml} can accept it. Only what is about a job, and so is there again in the next run, can be. */
    private enum Accept {
        YES,
        NO
    }

    private final Gravity gravity;
    private final Accept accept;
    private final String meaning;
    private final String remedy;

    FindingType(Gravity gravity, Accept accept, String meaning, String remedy) {
        this.gravity = gravity;
        this.accept = accept;
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** Empty for an id that only a later release knows. */
    public static Optional<FindingType> of(String id) {
        return Stream.of(values()).filter(type -> type.id().equals(id)).findFirst();
    }

    /** Returns the gravity of one finding. A failure that was not held against the job is only a detail. */
    public static Gravity gravityOf(Finding finding) {
        Gravity usual = of(finding.id()).map(FindingType::gravity).orElse(Gravity.SCOPE);
        return switch (finding.kind()) {
            case Finding.FAILURE -> usual.isFailure() ? usual : Gravity.LASTING;
            case Finding.CAUSE -> Gravity.CAUSE;
            default -> usual.isFailure() ? Gravity.DETAIL : usual;
        };
    }

    /** Whether it is a failure that no slowness can explain: data or work is lost, split or doubled. Nothing excuses it, and no repeat replaces it. */
    public static boolean violatesSafety(Finding finding) {
        return gravityOf(finding) == Gravity.LOSS
                || (WORK_REPEATED.matches(finding) && gravityOf(finding).isFailure());
    }

    /** Whether it has a finding that {@linkplain #violatesSafety violates safety}. */
    public static boolean hasSafetyViolation(JobTried result) {
        return result.findings().stream().anyMatch(FindingType::violatesSafety);
    }

    /** Returns the verdict that stands beside these findings: a gap allows no pass. */
    public static Verdict verdict(Verdict found, Collection<Finding> findings) {
        return found == Verdict.PASSED && findings.stream().anyMatch(FindingType::isGap) ? Verdict.INCONCLUSIVE : found;
    }

    public static boolean isGap(Finding finding) {
        return gravityOf(finding).isGap();
    }

    public static List<String> acceptableIds() {
        return Stream.of(values())
                .filter(FindingType::canBeAccepted)
                .map(FindingType::id)
                .toList();
    }

    /** Returns a text such as {@code failed-requests}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Gravity gravity() {
        return gravity;
    }

    public boolean canBeAccepted() {
        return accept == Accept.YES;
    }

    /** What Nonet saw, in Markdown whose links start in {@code docs}. */
    public String meaning() {
        return meaning;
    }

    /** What to do, in the same form. */
    public String remedy() {
        return remedy;
    }

    /** The remedy as plain text, if it fits each job with this finding. Others list choices, of which some would harm some jobs. */
    public Optional<String> specificRemedy() {
        boolean fits = switch (this) {
            case UNUSED_VOLUME,
                    RECORDS_SPLIT,
                    CANNOT_RESTART,
                    CHANGED_PORT,
                    REMOVED_SERVICE,
                    LEFT_OVER,
                    WORK_REPEATED,
                    TEMPLATE_GAVE_UP -> true;
            case TEMPLATE_RESTART, SETTING, ONLY_INSTANCE, TASK_ENDED, NOT_RESTARTED, DATA_STAYS -> false;
            default -> gravity == Gravity.CAUSE;
        };
        return fits ? Optional.of(plain(remedy)) : Optional.empty();
    }

    /** Such Markdown without its marks. */
    public static String plain(String markdown) {
        return markdown.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replace("`", "");
    }

    /** Where the manual explains it. */
    public String page() {
        return "docs/generated/findings.md#" + id();
    }

    /** The open question that a repository's result has for it, which uses fewer ids; empty if it is none. */
    public Optional<FindingType> question() {
        return switch (this) {
            case CLUSTER_TROUBLE, IMAGE_PULL, CONTROL_FAILED -> Optional.of(INCONCLUSIVE);
            case NOT_HIT -> Optional.of(NOT_SHOWN);
            case WORK_NOT_CHECKED -> Optional.of(NOT_CHECKED);
            default -> gravity == Gravity.DOUBT ? Optional.of(this) : Optional.empty();
        };
    }

    public Finding finding(String text) {
        return new Finding(id(), kind(), text, Optional.empty());
    }

    public Finding finding(String text, Duration duration) {
        return new Finding(id(), kind(), text, Optional.of(duration));
    }

    /** A failure that does not count against the job this time. */
    public Finding excused(String text, Optional<Duration> duration) {
        return new Finding(id(), Finding.NOTE, text, duration);
    }

    private String kind() {
        return gravity.isFailure() ? Finding.FAILURE : gravity == Gravity.CAUSE ? Finding.CAUSE : Finding.NOTE;
    }

    public boolean matches(Finding finding) {
        return finding.id().equals(id());
    }

    public boolean isIn(JobTried result) {
        return result.findings().stream().anyMatch(this::matches);
    }
}

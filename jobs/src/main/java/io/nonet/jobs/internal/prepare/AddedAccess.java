package io.nonet.jobs.internal.prepare;

import static io.nonet.topology.profiles.internal.ConsulAccess.DEFAULT_TOKEN;
import static io.nonet.topology.profiles.internal.ConsulAccess.DNS_TOKEN;
import static io.nonet.topology.profiles.internal.ConsulAccess.NOMADS_TOKEN;
import static io.nonet.topology.profiles.internal.ConsulAccess.SERVICE_IDENTITY;
import static io.nonet.topology.profiles.internal.ConsulAccess.TASK_IDENTITY;
import static io.nonet.topology.profiles.internal.ConsulAccess.TOKEN_FOR_TEMPLATES;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.ConsulAccess;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what a job gets from Consul only by Nonet's own tokens, and would be denied with the user's files ({@code --like}). */
final class AddedAccess {
    private static final String OTHERWISE =
            " If yours get a token in another way, name it in a further file; any value will do.";

    private final AdaptedJob job;
    private final Set<ConsulAccess> lacking;

    /** The user's version of Nomad. */
    private final String nomad;

    AddedAccess(AdaptedJob job, Topology topology) {
        this.job = job;
        this.lacking = AgentProfiles.lackingAccess(topology);
        this.nomad = topology.namesVersion(Agent.NOMAD)
                ? Placement.scheduler(topology)
                : VersionFacts.newestRead(Agent.NOMAD);
    }

    /** Returns a sentence for each kind of access, with the setting that gives it. */
    List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        if (!givesAny(NOMADS_TOKEN, DEFAULT_TOKEN) && !(hasIdentities() && givesAny(SERVICE_IDENTITY))) {
            job.model().allServices().stream()
                    .filter(service -> !service.isInNomad() && !service.hasIdentity())
                    .findFirst()
                    .ifPresent(service -> gaps.add(denied("to register service " + service.name())
                            + "Set consul.token in the files of Nomad's clients." + OTHERWISE));
        }
        if (!givesAny(DEFAULT_TOKEN, DNS_TOKEN)) {
            job.model().tasks().stream()
                    .filter(task -> task.texts().get().stream().anyMatch(Lookup::usesDns))
                    .findFirst()
                    .ifPresent(task -> gaps.add(denied("for the DNS queries of task " + task.name())
                            + "Set acl.tokens.default in the files of Consul's clients." + OTHERWISE));
        }
        stepForTemplates()
                .ifPresent(step -> job.model().groups().stream()
                        .flatMap(group -> group.tasks().stream().filter(task -> !logsIn(group, task)))
                        .filter(task -> task.templates().stream().anyMatch(TemplateBlock::readsConsul))
                        .findFirst()
                        .ifPresent(task -> gaps.add(denied("for the templates of task " + task.name()) + step)));
        return gaps;
    }

    private String denied(String purpose) {
        return "Your Consul denies by default, and your agents' files give job "
                + job.spec().id() + " no token " + purpose + ", so it got Nonet's. ";
    }

    /** Empty if the templates of a task without an identity get a token: {@code Prestart} in {@code template_hook.go} of Nomad 2.0.7. */
    private Optional<String> stepForTemplates() {
        boolean hasToken = givesAny(NOMADS_TOKEN, DEFAULT_TOKEN);
        String identity = "give the task a block consul, and the servers a consul.task_identity";
        if (VersionFacts.TEMPLATES_MAY_USE_TOKEN.holdsFor(nomad) && !givesAny(TOKEN_FOR_TEMPLATES)) {
            return Optional.of("Nomad " + VersionFacts.TEMPLATES_MAY_USE_TOKEN.versions()
                    + " lends templates the client's token only with client.template.use_client_consul_token. Set that, or "
                    + identity + ", or name an older version with --nomad.");
        }
        if (VersionFacts.TEMPLATES_SEND_NO_TOKEN.holdsFor(nomad) && !givesAny(DEFAULT_TOKEN)) {
            return Optional.of("Nomad " + nomad + " does not lend templates the client's token, so " + identity + ".");
        }
        return hasToken
                ? Optional.empty()
                : Optional.of("Set consul.token in the files of Nomad's clients." + OTHERWISE);
    }

    /** Whether Nomad gets a token for the task by a workload identity. The job for the default version has lost those blocks of its file. */
    private boolean logsIn(GroupBlock group, TaskBlock task) {
        JsonNode json = job.spec().json();
        boolean hasBlock = json.at(group.origin().pointer()).hasNonNull("Consul")
                || json.at(task.origin().pointer()).hasNonNull("Consul")
                || HclOutline.of(job.file().hcl()).stream()
                        .anyMatch(entry -> entry.name().equals("task.consul"));
        return hasIdentities()
                && (job.file().hcl().contains("\"consul_default\"") || (hasBlock && givesAny(TASK_IDENTITY)));
    }

    private boolean hasIdentities() {
        return VersionFacts.LOGS_IN_TO_CONSUL.holdsFor(nomad);
    }

    private boolean givesAny(ConsulAccess... ways) {
        return Stream.of(ways).anyMatch(way -> !lacking.contains(way));
    }
}

package io.nonet.trial.internal.disturb;

import io.nonet.chaos.NetworkFault;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Trait;
import java.util.Optional;

/** Cuts a client's agents off from all other nodes until the jobs run elsewhere. Its tasks still answer. */
final class IsolatedClient implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, Trait.HITS_CLIENT, Trait.TAKES_CLIENT_AWAY);
    }

    @Override
    public Optional<Occasion> occasion(Group group, Members all) {
        boolean worksAlone = !group.isSystem()
                && group.count() == 1
                && (group.services().isEmpty() || group.keepsDataOrWorksAlone());
        // Callers of a single instance fail here in any case, and so does batch work.
        return Optional.of(new Occasion(
                        "a client that is cut off goes on running the only instance of " + group
                                + ", beside any replacement",
                        group.services().isEmpty() && !group.isBatch()))
                .filter(any -> worksAlone);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(Stage stage) {
        ClientFaults.untilReplaced(
                stage,
                client -> NetworkFault.drop(ClientFaults.links(stage, client)),
                client -> ClientFaults.sideBySide(stage));
    }
}

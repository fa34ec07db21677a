package io.nonet.trial.internal.disturb;

import io.nonet.chaos.NetworkFault;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.util.Optional;

/** A disturbance that cuts a client's agents off from all other nodes until the jobs run elsewhere. Its tasks still answer. */
final class IsolatedClient implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, DisturbanceEffect.HITS_CLIENT, DisturbanceEffect.TAKES_CLIENT_AWAY);
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        boolean worksAlone = !group.isSystem()
                && group.count() == 1
                && (group.services().isEmpty() || group.keepsDataOrWorksAlone());
        // Callers of a single instance fail here in any case, and so does batch work.
        return Optional.of(new SelectionReason(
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
    public void run(RoundContext context) {
        ClientFaults.untilReplaced(
                context,
                client -> NetworkFault.drop(ClientFaults.links(context, client)),
                client -> ClientFaults.sideBySide(context));
    }
}

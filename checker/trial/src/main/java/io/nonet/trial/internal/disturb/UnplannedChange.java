package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.round.Impact;

/** Stands for its rounds while a trial is planned. */
record UnplannedChange() implements DisturbanceAction {
    @Override
    public Impact impact() {
        return ChangeRollout.IMPACT;
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public boolean needsAllServers() {
        return true;
    }

    @Override
    public boolean hasControl() {
        return false;
    }

    @Override
    public void run(RoundContext context) {
        throw new IllegalStateException("only a rehearsal has a change");
    }
}

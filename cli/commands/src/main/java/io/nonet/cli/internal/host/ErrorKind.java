package io.nonet.cli.internal.host;

import io.nonet.chaos.FaultException;
import io.nonet.chaos.link.internal.LinkException;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.client.ClientException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.NotReadyException;
import io.nonet.observe.Judged;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.WrongInput;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TopologyFileException;

/** Classifies an exception by what it means for the result of a run. */
public enum ErrorKind {
    /** A file or a setting is wrong. */
    WRONG_INPUT,
    /** This computer lacks something. */
    UNSUPPORTED,
    /** The cluster or a test has failed. */
    FAILED,
    /** Nothing was proved. */
    INCONCLUSIVE,
    /** Nonet has an error. */
    BUG;

    public static ErrorKind of(Throwable failure) {
        if (failure instanceof TopologyException
                || failure instanceof TopologyFileException
                || failure instanceof JobFileException
                || failure instanceof WrongInput
                || failure instanceof WrongFileException) {
            return WRONG_INPUT;
        }
        if (failure instanceof MachineException || failure instanceof RunFileException) {
            return UNSUPPORTED;
        }
        if (failure instanceof Judged judged) {
            return switch (judged.verdict()) {
                case FAILED -> FAILED;
                case UNSUPPORTED -> UNSUPPORTED;
                case PASSED, VACUOUS, INCONCLUSIVE -> INCONCLUSIVE;
            };
        }
        boolean isOfCluster = failure instanceof NotReadyException
                || failure instanceof NoAgreedLeaderException
                || failure instanceof FaultException
                || failure instanceof LinkException
                || failure instanceof ClientException;
        return isOfCluster ? FAILED : BUG;
    }
}

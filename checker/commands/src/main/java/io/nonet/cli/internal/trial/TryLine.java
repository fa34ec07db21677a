package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.support.internal.ShellWord;
import java.util.ArrayList;
import java.util.List;

/** A command line of {@code nonet try} to print. It runs in Docker, and has no value that may be secret. */
record TryLine(List<String> arguments, Settings settings) {
    TryLine with(Key key, String text) {
        return new TryLine(arguments, settings.with(key, text));
    }

    /** Returns a copy without disturbances, and so without the options that need one. */
    TryLine onlyStarting() {
        return new TryLine(arguments, settings.without(TrialKeys.NEED_DISTURBANCE)).with(TrialKeys.AGAINST, "none");
    }

    @Override
    public String toString() {
        List<String> words = new ArrayList<>(arguments);
        words.addAll(settings.words(TrialKeys.IN_FILE));
        words.addAll(settings.words(List.of(RunKeys.CLUSTER, TopologyKeys.NO_CONFIG)));
        return "./nonet try " + ShellWord.line(words);
    }
}

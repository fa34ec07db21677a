package io.nonet.pipeline.internal.request;

import static io.nonet.cli.internal.settings.RunKeys.SEED;
import static io.nonet.pipeline.internal.request.TrialKeys.AGAINST;
import static io.nonet.pipeline.internal.request.TrialKeys.CACHE;
import static io.nonet.pipeline.internal.request.TrialKeys.CHECK;
import static io.nonet.pipeline.internal.request.TrialKeys.FROM;
import static io.nonet.pipeline.internal.request.TrialKeys.HOLD;
import static io.nonet.pipeline.internal.request.TrialKeys.MAX_OUTAGE;
import static io.nonet.pipeline.internal.request.TrialKeys.NEED_DISTURBANCE;
import static io.nonet.pipeline.internal.request.TrialKeys.NO_WRITES;
import static io.nonet.pipeline.internal.request.TrialKeys.RECORDS;
import static io.nonet.pipeline.internal.request.TrialKeys.RECOVERY;
import static io.nonet.pipeline.internal.request.TrialKeys.REQUEST;
import static io.nonet.pipeline.internal.request.TrialKeys.REQUEST_TIMEOUT;
import static io.nonet.pipeline.internal.request.TrialKeys.RETRY;
import static io.nonet.pipeline.internal.request.TrialKeys.SERVICE;
import static io.nonet.pipeline.internal.request.TrialKeys.THROUGH;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.junit.internal.FailureWords;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.round.RecordRequests;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialRequest;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Makes the request for a trial from settings, whether they are options or keys of {@code nonet.yaml}. */
public record RequestReader(Host host, Frontend frontend) {
    /** Random seeds are below this limit, so that they are easy to type. */
    private static final int SEED_LIMIT = 1_000_000;

    /**
     * All that the settings say about the trial of these files.
     *
     * @throws WrongSettingException if a value is wrong for any job
     * @throws WrongFileException if the body of a request cannot be read
     */
    public TrialRequest.Builder of(Settings settings, List<JobFile> files) {
        TrialRequest.Builder request = new TrialRequest.Builder(files)
                .selection(against(settings))
                .writes(!settings.isOn(NO_WRITES))
                .recovery(settings.isOn(RECOVERY))
                .retries(settings.isOn(RETRY))
                .seed(settings.number(SEED)
                        .orElseGet(() -> ThreadLocalRandom.current().nextLong(SEED_LIMIT)));
        settings.text(SERVICE).ifPresent(request::service);
        settings.choice(THROUGH, Balancer.class).ifPresent(request::through);
        settings.text(CHECK).ifPresent(command -> request.check(check(command)));
        blaming(REQUEST, () -> settings.texts(REQUEST).forEach(text -> request.request(request(text))));
        blaming(
                RECORDS,
                () -> settings.texts(RECORDS)
                        .forEach(text -> request.records(RecordRequests.parse(text, this::request))));
        blaming(CACHE, () -> settings.texts(CACHE).forEach(request::cache));
        blaming(REQUEST_TIMEOUT, () -> settings.time(REQUEST_TIMEOUT).ifPresent(request::requestTimeout));
        blaming(MAX_OUTAGE, () -> settings.time(MAX_OUTAGE).ifPresent(request::maxOutage));
        blaming(HOLD, () -> settings.time(HOLD).ifPresent(request::hold));
        return request;
    }

    /** Refuses the values that are wrong for any job. */
    public void requireValid(Settings settings) {
        var unusedRequest = of(settings, List.of());
        var unusedNumber = ClusterChoice.parallel(settings);
    }

    /** Without those that the depth of the run leaves idle, so that one {@code nonet.yaml} serves all depths. */
    public static Settings atDepth(Settings settings, boolean isDryRun) {
        if (isDryRun) {
            return settings.without(NEED_DISTURBANCE).without(List.of(AGAINST));
        }
        return settings.texts(AGAINST).equals(List.of("none")) ? settings.without(NEED_DISTURBANCE) : settings;
    }

    /**
     * The disturbances of a job whose settings are complete. An old version adds its release to them.
     *
     * @throws WrongSettingException if they do not go with {@code --from}, or lack it
     */
    public static Selection selection(Settings settings) {
        Selection selection = against(settings);
        if (selection.all().isEmpty() && settings.has(FROM)) {
            throw WrongSettingException.wrong(
                    FROM,
                    "expected without --against none, which deploys nothing over it. For the release alone, use --against release");
        }
        for (Disturbance one : Selection.OF_RELEASE) {
            if (selection.named().contains(one) && !settings.has(FROM)) {
                throw new WrongSettingException(
                        AGAINST, "--against " + one.label() + ": expected with --from, which names the old version");
            }
        }
        return selection;
    }

    private static Selection against(Settings settings) {
        Selection selection;
        try {
            selection = Selection.parse(settings.text(AGAINST).orElse(""));
        } catch (JobFileException e) {
            throw new WrongSettingException(AGAINST, FailureWords.reason(e));
        }
        for (Key key : List.of(CHECK, REQUEST, RECORDS, THROUGH)) {
            if (selection.all().isEmpty() && settings.has(key)) {
                throw WrongSettingException.wrong(
                        key, "expected with a disturbance, since --against none only starts the jobs");
            }
        }
        return selection;
    }

    private JobCheck check(String command) {
        if (command.isBlank()) {
            throw WrongSettingException.wrong(CHECK, "expected a command, found none");
        }
        return frontend.check(command, host.folder());
    }

    private ServiceRequest request(String text) {
        ServiceRequest request = ServiceRequest.parse(text);
        if (!request.body().startsWith("@")) {
            return request;
        }
        if (request.body().indexOf(0) >= 0) {
            throw WrongSettingException.wrong(REQUEST, "expected the name of a file after @, found a null character");
        }
        String body = InputFile.text(host.folder().resolve(request.body().substring(1)));
        return new ServiceRequest(request.service(), request.method(), request.path(), body);
    }

    /** The library refuses a value without knowing its key. */
    private static void blaming(Key key, Runnable setter) {
        try {
            setter.run();
        } catch (JobFileException e) {
            throw new WrongSettingException(key, FailureWords.reason(e));
        }
    }
}

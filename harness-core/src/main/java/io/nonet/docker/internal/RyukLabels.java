package io.nonet.docker.internal;

import java.util.HashMap;
import java.util.Map;
import org.testcontainers.DockerClientFactory;

/** The labels by which Testcontainers' Ryuk finds what this process has made. */
final class RyukLabels {
    private RyukLabels() {}

    /** Adds Ryuk's labels to those of a container that is only of use while this process runs. Without Ryuk they do nothing. */
    static Map<String, String> watching(Map<String, String> own) {
        Map<String, String> all = labels();
        all.putAll(own);
        return all;
    }

    /** The labels of everything that Ryuk is to remove when this process has ended. */
    static Map<String, String> labels() {
        Map<String, String> labels = new HashMap<>(DockerClientFactory.DEFAULT_LABELS);
        labels.put(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL, DockerClientFactory.SESSION_ID);
        return labels;
    }
}

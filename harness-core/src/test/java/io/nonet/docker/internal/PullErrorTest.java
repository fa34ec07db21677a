package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PullErrorTest {
    /** What Docker 20.10 says with its own image store, and Docker 26 with containerd's. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LOGIN        | Head "http://r:429/v2/shop/manifests/1": no basic auth credentials
            LOGIN        | failed to resolve reference "r:429/shop:1": pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials
            NAME         | manifest for r:429/shop:1 not found: manifest unknown: manifest unknown
            NAME         | failed to resolve reference "r:429/shop:1": r:429/shop:1: not found
            ARCHITECTURE | no matching manifest for linux/amd64 in the manifest list entries
            ARCHITECTURE | no match for platform in manifest: not found
            RATE_LIMIT   | toomanyrequests: You have reached your pull rate limit.
            RATE_LIMIT   | failed to resolve reference "r:429/shop:1": unexpected status from HEAD request to http://r:429/v2/shop/manifests/1: 429 Too Many Requests
            FORMAT       | failed to register layer: Error processing tar file(exit status 1): archive/tar: invalid tar header
            UNREACHABLE  | Get "http://r:429/v2/": dial tcp 127.0.0.1:429: connect: connection refused
            UNREACHABLE  | Get "https://r:429/v2/": dial tcp: lookup r on 10.0.0.2:53: no such host
            OTHER        | something new
            """)
    void knowsTheCauseByTheEnginesWords(PullError cause, String message) {
        assertThat(PullError.of("r:429/shop:1", message)).isEqualTo(cause);
    }

    @Test
    void takesNoWordOfTheNameForACause() {
        assertThat(
                        PullError.of(
                                "shop/zstd-timeout:1",
                                "pull access denied for shop/zstd-timeout, repository does not exist or may require 'docker login'"))
                .isEqualTo(PullError.NAME_OR_LOGIN);
    }
}

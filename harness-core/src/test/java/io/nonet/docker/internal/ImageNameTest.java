package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageNameTest {
    private static final String DIGEST = "sha256:" + "0123456789abcdef".repeat(4);

    @ParameterizedTest
    @CsvSource({
        "redis, docker.io, redis:latest, true",
        "shop/web:1.0_a, docker.io, shop/web:1.0_a, false",
        "index.docker.io/library/redis:7, docker.io, index.docker.io/library/redis:7, false",
        "ghcr.io/a__b/c--d:latest, ghcr.io, ghcr.io/a__b/c--d:latest, true",
        "localhost/shop, localhost, localhost/shop:latest, true",
        "registry:5000/shop, registry:5000, registry:5000/shop:latest, true",
        "registry:5000, docker.io, registry:5000, false",
        "[::1]:5000/shop:1, [::1]:5000, [::1]:5000/shop:1, false"
    })
    void knowsRegistryAndTag(String text, String registry, String exact, boolean isLatest) {
        ImageName name = ImageName.parse(text).orElseThrow();

        assertThat(List.of(name.registry(), name.exact(), name.isLatest())).containsExactly(registry, exact, isLatest);
    }

    @Test
    void aDigestOutranksTheTag() {
        assertThat(ImageName.parse("shop:1@" + DIGEST).map(ImageName::exact)).contains("shop@" + DIGEST);
        assertThat(ImageName.parse("shop@" + DIGEST).map(ImageName::isLatest)).contains(false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Shop",
                "shop:",
                "shop web",
                "-shop",
                "a//b",
                "../json",
                "shop?x=1",
                "shop@sha256:12",
                "a___b"
            })
    void refusesWhatDockerRefuses(String text) {
        assertThat(ImageName.parse(text)).isEmpty();
    }

    @Test
    void readsBackAnyName() {
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            StringBuilder repository = new StringBuilder(pick(random, "", "r.io/", "R-1.io:443/", "localhost:5000/"));
            for (int part = random.nextInt(6); part > 0; part--) {
                repository.append(pick(random, "a", "b2", "0")).append(pick(random, "_", "__", ".", "-", "---", "/"));
            }
            ImageName name = new ImageName(
                    repository + "z",
                    Optional.of(pick(random, "latest", "5000", "_A.b-c")).filter(any -> random.nextBoolean()),
                    Optional.of(DIGEST).filter(any -> random.nextBoolean()));

            assertThat(ImageName.parse(name.toString())).contains(name);
        }
    }

    /** Names go into the path of a request. */
    @Test
    void acceptsNoTextThatLeavesAPath() {
        Random random = new Random(2);
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            for (int length = random.nextInt(8); length >= 0; length--) {
                text.append(pick(random, "a", "a", "1", "/", ".", ":", "@", "?", "#", "%", " ", "\n", "-"));
            }
            if (ImageName.parse(text.toString()).isPresent()) {
                accepted++;
                assertThat(text).matches("[a1][a1/.:-]*").doesNotContain("/.", "//");
            }
        }
        assertThat(accepted).isGreaterThan(500);
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}

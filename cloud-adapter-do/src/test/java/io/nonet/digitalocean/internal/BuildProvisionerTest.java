package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nine droplets cost $0.11 an hour, and at least $0.09. */
class BuildProvisionerTest {
    @TempDir
    private Path folder;

    private TestingAccount account;

    @BeforeEach
    void open() {
        account = new TestingAccount(FakeBehavior.brisk(), folder.resolve("journals"));
    }

    @AfterEach
    void close() {
        account.close();
    }

    private static BuildSettings settings(String budget, String region) {
        Properties properties = new Properties();
        properties.setProperty("nonet.budget", budget);
        properties.setProperty("nonet.region", region);
        return BuildSettings.read(properties, Map.of(ApiAccess.TOKEN, "any", "NONET_OPERATOR", "203.0.113.7"));
    }

    /** That of one more process of the same build. */
    private BuildProvisioner fork(String budget, String region) {
        BuildSettings settings = settings(budget, region);
        return new BuildProvisioner(
                account.here(),
                folder,
                settings,
                Budget.ofThisBuild(settings.budget(), folder, account.time),
                account.time);
    }

    private void reserve(BuildProvisioner fork, String name) {
        Instant expires = account.time.instant().plus(Duration.ofHours(12));
        fork.reserve(Topology.nineNodes().withName(name), new Lease("run", Owner.current(), false, expires, folder));
    }

    @Test
    void forksShareOneBudgetAndRemovedClustersStillCount() {
        for (String name : List.of("first", "second")) {
            BuildProvisioner fork = fork("0.25", "sgp1");
            reserve(fork, name);
            fork.destroy(name);
            account.time.pause(Duration.ofHours(3));
        }

        assertThatThrownBy(() -> reserve(fork("0.25", "sgp1"), "third"))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll("$0.18", "$0.25");
        assertThat(account.fake.dropletsCreated()).isEqualTo(18);
        account.assertNothingLeft("a refusal");
    }

    @Test
    void clusterIsRemovedJustBeforeItCostsTooMuchAndExpiresThen() {
        BuildProvisioner fork = fork("0.25", "sgp1");
        reserve(fork, "long");

        account.time.pause(Duration.ofMinutes(130));
        fork.removeIfTooDear("long");
        assertThat(account.ourDroplets()).isEqualTo(9);
        assertThat(account.elsewhere().runs()).noneMatch(found -> found.hasExpired(account.time.instant()));
        assertThat(account.elsewhere().runs().get(0).expires().orElseThrow())
                .isBefore(account.time.instant().plus(Duration.ofMinutes(10)));

        account.time.pause(Duration.ofMinutes(8));
        fork.removeIfTooDear("long");
        account.assertNothingLeft("the end of the budget");
    }

    @Test
    void clusterDoesNotExpireWhileTheBudgetLastsBecauseAnotherWasRemoved() {
        account.fake.limitDroplets(30);
        BuildProvisioner fork = fork("0.50", "sgp1");
        reserve(fork, "short");
        reserve(fork, "long");
        fork.destroy("short");

        account.time.pause(Duration.ofMinutes(210));
        fork.removeIfTooDear("long");

        assertThat(account.elsewhere().runs())
                .singleElement()
                .matches(found -> !found.hasExpired(account.time.instant()));
    }

    @Test
    void wrongRegionIsNoFailureOfATest() {
        assertThatThrownBy(() -> reserve(fork("1", "mars1"), "any"))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll("mars1", "sgp1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "0,50", "1e999999", "true", "${budget}"})
    void needsALimit(String budget) {
        assertThatThrownBy(() -> settings(budget, "sgp1")).hasMessageContaining("nonet.budget");
    }

    @Test
    void namesAllThatIsMissingAtOnce() {
        assertThatThrownBy(() -> BuildSettings.read(new Properties(), Map.of()))
                .hasMessageContainingAll("nonet.budget", "nonet.region", ApiAccess.TOKEN);
    }
}

package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean.Served;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirewallUpdateTest {
    private static final String HOME = "203.0.113.7/32";
    private static final String OFFICE = "198.51.100.9/32";

    @TempDir
    private Path folder;

    private TestingAccount account;

    @BeforeEach
    void start() {
        account = new TestingAccount(FakeBehavior.calm(), folder.resolve("journals"));
    }

    @AfterEach
    void stop() {
        account.close();
    }

    @Test
    void followsAnAddressThatWasLookedUpAndKeepsAllOtherRules() {
        launch(true);

        update(account::here, OFFICE);
        assertThat(account.fake.admittedBySsh()).containsExactly(OFFICE);
        update(account::here, HOME);

        assertThat(account.fake.served())
                .filteredOn(call -> call.target().startsWith("/v2/firewalls")
                        && !call.body().isEmpty())
                .extracting(Served::body)
                .hasSize(3)
                .satisfies(bodies -> assertThat(bodies.getLast()).isEqualTo(bodies.getFirst()));
    }

    @Test
    void makesNoCallWhileTheAddressIsTheSame() {
        launch(true);
        int calls = account.fake.served().size();

        update(account::here, HOME);

        assertThat(account.fake.served()).hasSize(calls);
    }

    @Test
    void keepsAnAddressThatTheUserHasChosen() {
        launch(false);

        update(account::here, OFFICE);

        assertThat(account.fake.admittedBySsh()).containsExactly(HOME);
    }

    @Test
    void followsTheVariableBeforeOpenSshConnects() {
        launch(false);

        try (DropletProvisioner later =
                DropletProvisioner.of(account::here, folder, Map.of("NONET_OPERATOR", "198.51.100.9"))) {
            later.sshArguments("nonet", "consul-0", List.of("true"));
        }

        assertThat(account.fake.admittedBySsh()).containsExactly(OFFICE);
    }

    @Test
    void leavesTheChangeToTheNextCommandIfThereIsNoToken() {
        launch(true);

        update(
                () -> {
                    throw new EnvironmentUnusableException("No token.", "Set one.");
                },
                OFFICE);
        assertThat(account.fake.admittedBySsh()).containsExactly(HOME);

        update(account::here, OFFICE);
        assertThat(account.fake.admittedBySsh()).containsExactly(OFFICE);
    }

    private void update(Supplier<DigitalOcean> ocean, String address) {
        new FirewallUpdate(LocalState.of(folder, "nonet"), ocean, Map.of(), () -> new OperatorAddress(address, true))
                .run();
    }

    private void launch(boolean isLookedUp) {
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        try (DropletProvisioner droplets = DropletProvisioner.launching(
                ocean,
                folder,
                ocean.check(plan),
                new OperatorAddress(HOME, isLookedUp),
                new MachineSetUp((machine, topology) -> {}))) {
            droplets.reserve(plan.topology(), new Lease("run", Owner.current(), true, plan.expires(), folder));
        }
    }
}

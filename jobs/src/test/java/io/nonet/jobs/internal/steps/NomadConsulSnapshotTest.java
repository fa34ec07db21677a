package io.nonet.jobs.internal.steps;

import static io.nonet.jobs.testing.TestingJob.FIRST;
import static io.nonet.jobs.testing.TestingJob.SECOND;
import static io.nonet.jobs.testing.TestingJob.allocation;
import static io.nonet.jobs.testing.TestingJob.job;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.steps.NomadConsulComparison.Mismatch;
import io.nonet.jobs.internal.steps.NomadConsulComparison.NomadConsulSnapshot;
import io.nonet.jobs.testing.TestingJob;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NomadConsulSnapshotTest {
    private static final List<ServiceBlock> SERVICES = services(job("""
            {'Name': 'web', 'Services': [{'Name': 'shop-web', 'PortLabel': 'http', 'Checks': [
              {'Type': 'http', 'Path': '/', 'Interval': 10000000000, 'Timeout': 2000000000},
              {'Type': 'tcp', 'Interval': 1000000000, 'Timeout': 1000000000}]}]},
            {'Name': 'api', 'Services': [{'Name': 'shop-api', 'PortLabel': 'http'}]}"""));
    private static final Allocation WEB = allocation(FIRST, "web", "running", "running");
    private static final Allocation API = allocation(SECOND, "api", "running", "running");

    @Test
    void expectsTheServicesOfEachGroup() {
        assertThat(mismatches(List.of(WEB, API), passing(FIRST, "web"), passing(SECOND, "api")))
                .isEmpty();
        assertThat(mismatches(List.of(WEB, API), passing(FIRST, "web")))
                .extracting(Mismatch::toString)
                .containsExactly(
                        "allocation shop.api[0] on c:" + " runs in Nomad, but its service shop-api is not in Consul");
    }

    @Test
    void findsAHealthyInstanceWithoutAllocation() {
        assertThat(mismatches(List.of(), passing(FIRST, "web")))
                .extracting(Mismatch::disagreement)
                .containsExactly("passes in Consul, but Nomad has no such allocation");
    }

    @Test
    void allowsTheTimeOfItsChecksBeforeARestart() {
        Allocation restarts = allocation(FIRST, "web", "pending", "pending");

        assertThat(mismatches(List.of(restarts), passing(FIRST, "web")))
                .containsExactly(new Mismatch(
                        "service _nomad-task-" + FIRST + "-group-web-shop-web-http on c",
                        "passes in Consul, but Nomad reports its allocation as pending",
                        Duration.ofSeconds(12)));
    }

    @Test
    void allowsAServiceWithoutCheckToPassBeforeARestart() {
        Allocation restarts = allocation(SECOND, "api", "pending", "pending");

        assertThat(mismatches(List.of(restarts), passing(SECOND, "api"))).isEmpty();
    }

    @Test
    void allowsNoExtraTimeForAnEndedAllocation() {
        assertThat(mismatches(
                        List.of(
                                allocation(FIRST, "web", "failed", "dead"),
                                allocation(SECOND, "api", "complete", "dead")),
                        passing(FIRST, "web"),
                        passing(SECOND, "api")))
                .hasSize(2)
                .extracting(Mismatch::extraTime)
                .containsOnly(Duration.ZERO);
    }

    @Test
    void findsAnInstanceOnAnotherNodeThanItsAllocation() {
        ServiceInstance elsewhere =
                TestingJob.instance("d", passing(FIRST, "web").service().id(), "any", CheckStatus.PASSING);

        assertThat(mismatches(List.of(WEB), elsewhere))
                .extracting(Mismatch::toString)
                .containsExactlyInAnyOrder(
                        "service _nomad-task-" + FIRST + "-group-web-shop-web-http on d:"
                                + " passes in Consul, but in Nomad its allocation is on c",
                        "allocation shop.web[0] on c:" + " runs in Nomad, but its service shop-web is not in Consul");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-group-web-shop-web-http-old", "-group-web-shop-web-admin", "-group-api-shop-api-http"})
    void findsAnInstanceThatIsNotInTheJob(String end) {
        assertThat(mismatches(List.of(WEB), passing(FIRST, "web"), named(FIRST, end)))
                .extracting(Mismatch::toString)
                .containsExactly("service _nomad-task-" + FIRST + end
                        + " on c: passes in Consul, but its job has no such service");
    }

    @Test
    void acceptsTheSidecarProxyOfAService() {
        ServiceInstance proxy = named(FIRST, "-group-web-shop-web-http-sidecar-proxy");

        assertThat(mismatches(List.of(WEB), passing(FIRST, "web"), proxy)).isEmpty();
        assertThat(mismatches(List.of(WEB), proxy)).hasSize(1);
    }

    @Test
    void acceptsAnyTextInPlaceOfAVariable() {
        List<ServiceBlock> services = services(
                job("{'Name': 'web', 'Services': [{'Name': 'shop-${meta.rack}', 'PortLabel': '${NOMAD_META_port}'}]}"));

        assertThat(mismatches(Map.of(FIRST, services), List.of(WEB), named(FIRST, "-group-web-shop-7-8080")))
                .isEmpty();
    }

    @Test
    void acceptsServicesOfAPrestartTask() {
        List<ServiceBlock> services = services(job("""
                {'Name': 'web', 'Tasks': [{'Name': 'before', 'Lifecycle': {'Hook': 'prestart'},
                 'Services': [{'Name': 'short', 'PortLabel': 'http'}]}]}"""));

        assertThat(mismatches(Map.of(FIRST, services), List.of(WEB), named(FIRST, "-before-short-http")))
                .isEmpty();
    }

    @Test
    void acceptsAnyServiceIfTheJobVersionIsUnknown() {
        assertThat(mismatches(Map.of(), List.of(WEB), named(FIRST, "-group-web-other-http")))
                .isEmpty();
    }

    private static Set<Mismatch> mismatches(List<Allocation> allocations, ServiceInstance... instances) {
        return mismatches(Map.of(FIRST, SERVICES, SECOND, SERVICES), allocations, instances);
    }

    private static Set<Mismatch> mismatches(
            Map<String, List<ServiceBlock>> services, List<Allocation> allocations, ServiceInstance... instances) {
        return new NomadConsulSnapshot(allocations, services, Set.of("c"), Set.of("c"), List.of(instances))
                .mismatches();
    }

    private static ServiceInstance passing(String allocation, String group) {
        return named(allocation, "-group-" + group + "-shop-" + group + "-http");
    }

    private static ServiceInstance named(String allocation, String end) {
        return TestingJob.instance("_nomad-task-" + allocation + end, "any", CheckStatus.PASSING);
    }

    private static List<ServiceBlock> services(JobSpec job) {
        return JobReader.read(job).allServices();
    }
}

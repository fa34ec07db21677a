package io.nonet.jobs.internal.model;

import static io.nonet.jobs.testing.TestingJob.FIRST;
import static io.nonet.jobs.testing.TestingJob.SECOND;
import static io.nonet.jobs.testing.TestingJob.allocation;
import static io.nonet.jobs.testing.TestingJob.job;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nonet.client.consul.CheckStatus;
import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.testing.TestingJob;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceBlockTest {
    private static final Allocation WEB = allocation(FIRST, "web", "running", "running");

    @Test
    void findsTheServicesOfEachGroup() {
        List<ServiceBlock> services = JobReader.read(job("""
                {'Name': 'web', 'Services': [{'Name': 'shop-web', 'PortLabel': 'http'}], 'Tasks': null},
                {'Name': 'api', 'Services': null,
                 'Tasks': [{'Name': 'main', 'Services': [{'Name': 'shop-api', 'PortLabel': 'http'}]}]}""")).servicesInConsul();

        assertThat(services)
                .extracting(ServiceBlock::group, ServiceBlock::name)
                .containsExactly(tuple("web", "shop-web"), tuple("api", "shop-api"));
        assertThat(services.get(0).isExpectedFrom(WEB)).isTrue();
        assertThat(services.get(1).isExpectedFrom(WEB)).isFalse();
    }

    @Test
    void completesNamesAsNomadDoes() {
        assertThat(names("""
                {'Name': 'web', 'Services': [{}, {'Name': null}, {'Name': '${JOB}-x'}, {'Name': '${BASE}'}],
                 'Tasks': [{'Name': 'main', 'Services': [{'Name': ''}, {'Name': '${TASKGROUP}-${TASK}'}]}]}"""))
                .containsExactly("shop-web", "shop-web", "shop-x", "shop-web-group", "shop-web-main", "web-main");
    }

    @Test
    void leavesOutServicesOfProviderNomad() {
        assertThat(names("{'Name': 'web', 'Services': [{'Name': 'inside', 'Provider': 'nomad'}]}"))
                .isEmpty();
    }

    @Test
    void leavesOutServicesOfTasksThatEndEarly() {
        assertThat(names("""
                {'Name': 'web', 'Tasks': [
                 {'Name': 'before', 'Lifecycle': {'Hook': 'prestart', 'Sidecar': false}, 'Services': [{'Name': 'short'}]},
                 {'Name': 'beside', 'Lifecycle': {'Hook': 'prestart', 'Sidecar': true}, 'Services': [{'Name': 'long'}]}]}""")).containsExactly("long");
    }

    @Test
    void expectsATasksServiceWhileTheTaskRuns() {
        ServiceBlock service = only("{'Name': 'web', 'Tasks': [{'Name': 'main', 'Services': [{'Name': 'shop'}]}]}");

        assertThat(service.isExpectedFrom(WEB)).isTrue();
        assertThat(service.isExpectedFrom(allocation(FIRST, "web", "running", "pending")))
                .isFalse();
    }

    @Test
    void matchesInstancesByTheirIds() {
        ServiceBlock service =
                only("{'Name': 'web', 'Services': [{'Name': 'shop', 'PortLabel': 'http'}], 'Tasks': []}");

        assertThat(matches(service, "_nomad-task-" + FIRST + "-group-web-shop-http"))
                .isTrue();
        assertThat(matches(service, "_nomad-task-" + SECOND + "-group-web-shop-http"))
                .isFalse();
        assertThat(matches(service, "_nomad-task-" + FIRST + "-group-web-shop-admin"))
                .isFalse();
        assertThat(matches(service, "_nomad-task-" + FIRST + "-main-shop-http")).isFalse();
    }

    @Test
    void matchesAnyTextInPlaceOfAVariable() {
        ServiceBlock service = only("""
                {'Name': 'web', 'Tasks': [{'Name': 'main', 'Services': [{'Name': 'shop-${meta.rack}', 'PortLabel': 'http'}]}]}""");

        assertThat(service.hasVariableInName()).isTrue();
        assertThat(service.mayBeNamed("shop-7")).isTrue();
        assertThat(service.mayBeNamed("web")).isFalse();
        assertThat(matches(service, "_nomad-task-" + FIRST + "-main-shop-7-http"))
                .isTrue();
        assertThat(matches(service, "_nomad-task-" + FIRST + "-main-web-http")).isFalse();
    }

    private static boolean matches(ServiceBlock service, String id) {
        return service.matches(TestingJob.instance(id, "any", CheckStatus.PASSING), WEB);
    }

    private static ServiceBlock only(String group) {
        List<ServiceBlock> services = JobReader.read(job(group)).servicesInConsul();
        assertThat(services).hasSize(1);
        return services.get(0);
    }

    private static List<String> names(String group) {
        return JobReader.read(job(group)).servicesInConsul().stream()
                .map(ServiceBlock::name)
                .toList();
    }
}

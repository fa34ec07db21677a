package io.nonet.scenarios.nomad;

import io.nonet.scenarios.workload.ServicePage;
import io.nonet.scenarios.workload.ServiceTraffic;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The clients of a job's services, which are stopped together. */
final class JobTraffic implements AutoCloseable {
    private final Map<ServicePage, ServiceTraffic> byPage = new LinkedHashMap<>();

    /** Starts clients for each page, and keeps them to be stopped, also if a later start fails. Returns them by page. */
    Map<ServicePage, ServiceTraffic> start(List<ServicePage> pages, Function<ServicePage, ServiceTraffic> clients) {
        pages.forEach(page -> byPage.put(page, clients.apply(page)));
        return Collections.unmodifiableMap(byPage);
    }

    @Override
    public void close() {
        closeAll(byPage.values().iterator());
    }

    private static void closeAll(Iterator<ServiceTraffic> rest) {
        if (rest.hasNext()) {
            ServiceTraffic next = rest.next();
            try (next) {
                closeAll(rest);
            }
        }
    }
}

package io.nonet.cluster.internal;

import io.nonet.cluster.Service;
import java.util.List;
import java.util.Map;

/** Starts, stops and signals the services of one machine. All methods throw {@code MachineException} if they fail. */
public interface ServiceControl {
    /** Starts the service, now and whenever the machine starts; does nothing if it runs. */
    void start(Service service);

    /**
     * Stops the service with SIGTERM, after 15 s with SIGKILL, and returns once it has ended; it stays down until it is started. Nomad with
     * {@code drain_on_shutdown} has 90 s, as under systemd. In a cluster like the user's, Nomad gets SIGINT.
     */
    void stop(Service service);

    /** Kills the service with SIGKILL; its supervisor restarts it about a second later. */
    void kill(Service service);

    /** Kills the service with SIGKILL and returns once it is gone; it stays down until it is started. */
    void killAndKeepDown(Service service);

    /** Freezes the service with SIGSTOP and returns once it is frozen. Safe to repeat. */
    void pause(Service service);

    /** Resumes a frozen service with SIGCONT; does nothing if it is not frozen. */
    void resume(Service service);

    /**
     * Starts or resumes those of these services that are down or frozen, with one command.
     *
     * @return the earlier state of each service that did not run: {@code down} or {@code frozen}
     */
    Map<Service, String> revive(List<Service> services);

    /** Stops the service as {@link #stop} does, and starts it again; returns once the old process is gone. */
    void restart(Service service);

    /** Whether the service is frozen, as by {@link #pause}. */
    boolean isPaused(Service service);

    /** Whether the service has a running process. A frozen process counts as running. */
    default boolean isRunning(Service service) {
        return status(service).startsWith("run:");
    }

    /** The service's process id on the machine; empty if it does not run. */
    String processId(Service service);

    /** The supervisor's status line, such as {@code run: /etc/service/consul: (pid 41) 12s; …}. */
    String status(Service service);
}

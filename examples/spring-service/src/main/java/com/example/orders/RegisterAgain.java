package com.example.orders;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.consul.ConsulClient;
import org.springframework.cloud.consul.serviceregistry.ConsulRegistration;
import org.springframework.cloud.consul.serviceregistry.ConsulServiceRegistry;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Registers the service again if its agent has forgotten it. In Spring Cloud Consul 5.1, the setting
 * {@code heartbeat.reregister-service-on-failure} has no effect (spring-cloud-consul 954).
 */
@Configuration
@EnableScheduling
@ConditionalOnProperty("orders.register-again")
class RegisterAgain {
    private final ConsulClient consul;
    private final ConsulServiceRegistry registry;
    private final ConsulRegistration registration;

    RegisterAgain(ConsulClient consul, ConsulServiceRegistry registry, ConsulRegistration registration) {
        this.consul = consul;
        this.registry = registry;
        this.registration = registration;
    }

    @Scheduled(initialDelay = 5000, fixedDelay = 5000)
    void ifForgotten() {
        if (!consul.getAgentServices().getBody().containsKey(registration.getInstanceId())) {
            registry.register(registration);
        }
    }
}

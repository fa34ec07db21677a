package io.nonet.client.nomad;

/**
 * The last result of a health check of a service with provider {@code nomad}.
 *
 * @param check its name
 * @param mode {@code healthiness}, or {@code readiness} if deployments ignore it
 * @param status {@code success}, {@code failure} or {@code pending}
 * @param output why it failed, or what was answered
 */
public record AllocationCheck(String check, String service, String mode, String status, String output) {}

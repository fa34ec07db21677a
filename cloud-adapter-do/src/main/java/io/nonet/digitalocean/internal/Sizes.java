package io.nonet.digitalocean.internal;

import io.nonet.topology.Role;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Parses the user's choice of droplet sizes, by the role of the nodes. */
public final class Sizes {
    private Sizes() {}

    /**
     * Reads entries of the form {@code [ROLE=]SIZE}. A later one overrides an earlier one.
     *
     * @throws IllegalArgumentException if one is invalid
     */
    public static Map<Role, String> byRole(List<String> sizes) {
        Map<Role, String> byRole = new EnumMap<>(Role.class);
        for (String given : sizes) {
            int equals = given.indexOf('=');
            String size = given.substring(equals + 1);
            if (size.isBlank()) {
                throw new IllegalArgumentException("expected a size, such as s-2vcpu-4gb, found '" + given + "'");
            }
            List<Role> roles = Arrays.stream(Role.values())
                    .filter(role -> equals < 0 || given.startsWith(role.label() + "="))
                    .toList();
            if (roles.isEmpty()) {
                throw new IllegalArgumentException("expected one of the roles "
                        + Arrays.stream(Role.values()).map(Role::label).collect(Collectors.joining(", "))
                        + ", found '" + given.substring(0, equals) + "'");
            }
            roles.forEach(role -> byRole.put(role, size));
        }
        return byRole;
    }
}

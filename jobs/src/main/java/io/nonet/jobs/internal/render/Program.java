package io.nonet.jobs.internal.render;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** An external program that renders templates into job files. */
public enum Program {
    TERRAFORM(
            "terraform",
            "install Terraform, or OpenTofu (https://opentofu.org/docs/intro/install/) and write tofu for terraform"),
    TOFU("tofu", "see https://opentofu.org/docs/intro/install/"),
    LEVANT("levant", "download it from https://releases.hashicorp.com/levant/"),
    NOMAD_PACK("nomad-pack", "download it from https://releases.hashicorp.com/nomad-pack/"),
    ANSIBLE("ansible", "pipx install ansible-core"),
    JINJA2("jinja2", "pipx install 'jinja2-cli[yaml]>=1'"),
    ENVSUBST("envsubst", "apt install gettext-base, or brew install gettext");

    public final String command;
    public final String howToGet;

    Program(String command, String howToGet) {
        this.command = command;
        this.howToGet = howToGet;
    }

    /** Whether the {@code PATH} of this environment has it. */
    public boolean isIn(Map<String, String> environment) {
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, command))
                .anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }

    /** Terraform, unless there is only OpenTofu. */
    public static Program terraform(Map<String, String> environment) {
        return TOFU.isIn(environment) && !TERRAFORM.isIn(environment) ? TOFU : TERRAFORM;
    }
}

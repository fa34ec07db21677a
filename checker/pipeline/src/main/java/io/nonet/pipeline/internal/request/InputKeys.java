package io.nonet.pipeline.internal.request;

import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.TopologyKeys;
import java.util.List;

/**
 * The options for what a job needs besides its file, such as variables, Consul keys and volumes. {@code JobSettings} applies their values
 * to a job file.
 */
public final class InputKeys {
    public static final Key VAR = Key.named(
            "var",
            "NAME=VALUE",
            "A variable for the job file. Repeatable. The environment variable NOMAD_VAR_NAME works, too.");

    public static final Key VAR_FILE =
            Key.repeated("var-file", "FILE", "A file with variables for the job file. Repeatable.");

    public static final Key KEY =
            Key.named("key", "PATH=VALUE", "A Consul key that the job needs, such as shop/level=info. Repeatable.");

    public static final Key KEY_FILE = Key.repeated(
            "key-file",
            "FILE",
            "A file with such keys: lines PATH=VALUE, or the output of consul kv export. Repeatable.");

    public static final Key NOMAD_VARIABLE = Key.named(
            "nomad-variable",
            "PATH/ITEM=VALUE",
            "An item of a Nomad variable that the job needs, such as nomad/jobs/shop/password=…. Repeatable.");

    public static final Key NOMAD_VARIABLE_FILE = Key.repeated(
            "nomad-variable-file",
            "FILE",
            "A file with such items: lines PATH/ITEM=VALUE, or the output of nomad var get -out json. Repeatable.");

    public static final Key ARTIFACT = Key.named(
            "artifact",
            "NAME=FILE",
            "A file of yours in place of the artifact that has NAME in its file name, such as orders=target/orders.jar. Repeatable.");
    public static final Key VOLUME = Key.named(
            "volume",
            "NAME=FOLDER",
            "The content of a host volume, or of a path that a task binds. The clients get a copy of the folder. Repeatable. Default: empty.");

    public static final Key VOLUME_ON = Key.named(
                    "volume-on",
                    "NAME=WHERE",
                    "Which clients have a volume: each (a copy of its own), one, or shared (as with NFS). Repeatable. Default: one for a host volume that a single instance of a service writes to, shared for a CSI volume, else each.")
            .among(List.of("each", "one", "shared"));

    public static final Key REGISTRY_MIRROR = Key.text(
            "registry-mirror",
            "URL",
            "A Docker Hub mirror for the clients, for images that your own Docker cannot pull.");

    public static final Key REGISTRY_LOGIN = Key.text(
            "registry-login", "FILE", "A Docker config.json with more registry credentials. Your own need no option.");

    public static final Key PROXY = Key.text("proxy", "URL", "The proxy through which the clients reach registries.");

    public static final Key META =
            Key.named("meta", "NAME=VALUE", "Metadata for dispatching a parameterized job. Repeatable.");

    public static final Key PAYLOAD =
            Key.text("payload", "FILE", "A file with the payload for dispatching a parameterized job.");

    public static final Key SECRET = Key.named(
            "secret", "PATH/KEY=VALUE", "A value of a secret in Vault, such as kv/shop/db/password=…. Repeatable.");

    public static final Key SECRET_FILE = Key.repeated(
            "secret-file",
            "FILE",
            "A file with such lines, or a JSON object with the keys and values of each path. Repeatable.");

    public static final Key VAULT_POLICY = Key.named(
            "vault-policy",
            "NAME=FILE",
            "The text of a Vault policy that the job names. Repeatable. Default: it may read what the job's templates read.");

    public static final Key VAULT_SETUP = Key.text(
            "vault-setup",
            "SCRIPT",
            "A Bash script with vault commands, for engines such as pki and database. It runs first, on Vault's node.");

    public static final Key INTENTION = Key.repeated(
            "intention",
            "SOURCE:DESTINATION",
            "Allow calls in the mesh, such as web:api; web:api=deny denies them, and * stands for all. Repeatable. Default: all are allowed, and with --acl none.");

    public static final Key CONFIG_ENTRY =
            Key.repeated("config-entry", "FILE", "A configuration entry, as for consul config write. Repeatable.");

    public static final List<Key> ALL = List.of(
            VAR,
            VAR_FILE,
            KEY,
            KEY_FILE,
            NOMAD_VARIABLE,
            NOMAD_VARIABLE_FILE,
            ARTIFACT,
            VOLUME,
            VOLUME_ON,
            TopologyKeys.STAND_INS,
            REGISTRY_MIRROR,
            REGISTRY_LOGIN,
            PROXY,
            META,
            PAYLOAD,
            SECRET,
            SECRET_FILE,
            VAULT_POLICY,
            VAULT_SETUP,
            INTENTION,
            CONFIG_ENTRY);

    private InputKeys() {}
}

package io.nonet.cli.internal.settings;

import io.nonet.topology.Layout;
import io.nonet.topology.Versions;
import java.util.List;

/** The options that all commands that launch a cluster share. {@link TopologyChoice} reads them. */
public final class TopologyKeys {
    public static final Key STAND_INS = Key.flag(
            "stand-ins",
            "Test the job file without the application: a small server runs in place of each task, and missing values get placeholders. Implies --offline.");

    public static final Key CONFIG =
            Key.text("config", "FILE", "A topology file (YAML). Default: nonet.yaml in this folder, if there is one.");

    public static final Key NO_CONFIG = Key.flag("no-config", "Ignore nonet.yaml.");

    public static final Key LIKE = Key.text(
            "like",
            "FOLDER",
            "A folder with the files of your Consul and Nomad agents. The cluster gets their roles and behaviour, but none of their addresses or secrets.");
    public static final Key LIKE_VAR = Key.repeated(
            "like-var",
            "[KIND:]NAME=VALUE",
            "A value for the templates in that folder. Put a word before it for one kind of machine, such as server:is_server=true. Repeatable.");
    public static final Key LAYOUT = Key.text(
                    "layout",
                    "NAME",
                    "The nodes: nine (one role each), three (each is a server of both systems and runs tasks) or single. Default: as in the topology file, else nine.")
            .among(Layout.class);

    public static final Key NO_CONSUL = Key.flag("no-consul", "Launch Nomad without Consul.");

    /** Not among {@link #ALL}: only a command that needs no job takes it. */
    public static final Key NO_NOMAD =
            Key.flag("no-nomad", "Launch Consul without Nomad: three servers, or one with --layout single.");

    public static final Key ACL =
            Key.flag("acl", "Turn on the ACLs of Consul and Nomad, which deny what no token allows.");

    public static final Key PLAIN_API =
            Key.flag("plain-api", "Let tasks also call Consul on port 8500 and Nomad on port 4646 in plain HTTP.");

    public static final Key OFFLINE = Key.flag(
            "offline",
            "Let nothing leave the cluster: no download of an image or artifact, no lookup of a name, and nothing of --allow.");

    public static final Key ALLOW = Key.repeated(
            "allow",
            "HOST",
            "Let tasks reach this host, besides their cluster: a name with those below it, an IPv4 address or network, or all. Repeatable.");

    public static final Key CONNECT = Key.flag("connect", "Turn on Consul's service mesh, for sidecars and gateways.");

    public static final Key CLIENT_DISKS =
            Key.flag("client-disks", "Give each client a disk for its allocations, which nonet disk can fill.");

    public static final Key VAULT = Key.flagOrText(
            "vault",
            "VERSION",
            "Add a Vault server. Default version: as in the topology file, else " + Versions.DEFAULT_VAULT + ".");

    public static final Key CONSUL = Key.repeated(
            "consul",
            "[WHERE=]VERSION",
            "The version of Consul, such as 1.15.4. Put a role or a node before it to set only theirs,"
                    + " such as consul-1=1.15.4. Repeatable. Default: as in the topology file, if there is one, else"
                    + " the default version.");

    public static final Key NOMAD = Key.repeated("nomad", "[WHERE=]VERSION", "The version of Nomad; see --consul.");

    public static final Key BINARIES = Key.text(
            "binaries",
            "DIR",
            "A folder with your own programs, built for Linux: any of consul, nomad, and vault or bao.");

    public static final List<Key> ALL = List.of(
            CONFIG,
            NO_CONFIG,
            LIKE,
            LIKE_VAR,
            LAYOUT,
            NO_CONSUL,
            ACL,
            PLAIN_API,
            OFFLINE,
            ALLOW,
            CONNECT,
            CLIENT_DISKS,
            VAULT,
            CONSUL,
            NOMAD,
            BINARIES);

    private TopologyKeys() {}
}

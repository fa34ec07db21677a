package io.nonet.scenarios.trial;

import io.nonet.scenarios.workload.JobFile;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A small web service with one mistake, in one of the forms that jobs have.
 *
 * @param form has {@code task} or {@code group} for the place of its service, {@code consul} or {@code nomad} for the provider,
 *     {@code service} or {@code system}, and {@code host} or {@code bridge}
 */
record MistakenJob(Mistake mistake, String form) {
    /** All places, providers and types. Each pair of properties occurs, too. */
    static final List<String> FORMS = List.of(
            "group-consul-service-host",
            "task-nomad-service-host",
            "task-consul-service-bridge",
            "group-nomad-service-bridge",
            "task-consul-system-host",
            "group-nomad-system-bridge",
            "group-consul-system-bridge",
            "task-nomad-system-host");

    static final List<String> OF_SERVICE_JOBS = FORMS.subList(0, 4);

    /** It answers many requests at once. Unless it is graceful, a signal ends it with all of them. */
    private static final String SERVER = """
            use IO::Select;
            use IO::Socket::INET;
            use Time::HiRes 'time';
            $SIG{PIPE} = $SIG{HUP} = 'IGNORE';
            $SIG{INT} = sub { $stops = 1 } if $ENV{GRACEFUL};
            sleep $ENV{START_UP};
            $server = IO::Socket::INET->new(LocalPort => $ENV{NOMAD_PORT_http}, Listen => 99, ReuseAddr => 1) or die $!;
            $open = IO::Select->new($server);
            until ($stops && !@due) {
                for $client ($open->can_read(@due ? 0.05 : 1)) {
                    $open->add(scalar $server->accept), next if $client == $server;
                    sysread $client, $_, 9999;
                    $open->remove($client);
                    push @due, [$client, time + (m{ /health} ? 0 : $ENV{ANSWER})];
                }
                @due = grep { $_->[1] > time || do { syswrite $_->[0], "HTTP/1.0 200 OK\\r\\n\\r\\n"; close $_->[0]; 0 } } @due;
            }
            """;

    /** With a splay, it would be luck whether the restarts of two instances overlap. */
    private static final String TEMPLATE = """

            template {
              destination = "local/level"
              data        = "LEVEL={{ key `level` }}"
              env         = @setsEnvironment
              splay       = "0s"
            }""";

    /** Each has the advice that must mend it, and its settings as far as they differ from {@link #SOUND}. */
    enum Mistake {
        NO_DELAY("shutdown_delay", "delay=0s answer=1"),
        SHORT_KILL_TIMEOUT("kill_timeout", "delay=1s answer=3 graceful=1 killTimeout=1s"),
        NO_CHECK("check", "check=no startUp=2"),
        ALL_UPDATED_AT_ONCE("update", "updates=2 startUp=2"),
        SLOW_TIMERS("restart interval", "count=1 restartDelay=28s interval=40s startUp=3"),
        SLOW_REPLACEMENT("reschedule", "count=1 attempts=0 rescheduleDelay=28s"),
        SINGLE("count", "count=1 restartDelay=28s"),
        RESTARTING_FILE("change_mode", "setsEnvironment=false startUp=2"),
        RESTARTING_ENVIRONMENT("change_mode", "setsEnvironment=true startUp=2"),
        NO_CHECK_RESTART("check_restart", "timeout=2s"),
        FEW_REPLACEMENTS("reschedule", "replacements=2"),
        FAILS_FOR_GOOD("restart", ""),
        DRAWN_TO_ONE_CLIENT("spread", "prefers=east"),
        DRAWN_TO_ONE_DATACENTER("spread", "prefers=west");

        private final String stanzas;
        private final String settings;

        Mistake(String stanzas, String settings) {
            this.stanzas = stanzas;
            this.settings = settings;
        }

        List<String> stanzas() {
            return List.of(stanzas.split(" ", -1));
        }

        Stream<MistakenJob> in(List<String> forms) {
            return forms.stream().map(form -> new MistakenJob(this, form));
        }
    }

    /** With a shorter time-out, all checks fail together when other tests keep the host busy. */
    private static final String SOUND =
            "count=2 delay=2s answer=0 graceful=0 killTimeout=5s check=yes interval=1s startUp=0"
                    + " updates=1 attempts=2 restartDelay=1s rescheduleDelay=5s timeout=5s";

    String name() {
        return mistake.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + form;
    }

    JobFile file() {
        boolean isSystem = form.contains("system");
        boolean isInTask = form.contains("task");
        String service = """
                shutdown_delay = "@delay"
                service {
                  name     = "@name"
                  port     = "http"
                  provider = "@provider"
                  %s
                }""".formatted(mistake.settings.contains("check=no") ? "" : """
                check {
                  type     = "http"
                  path     = "/health"
                  interval = "@interval"
                  timeout  = "@timeout"
                }""");
        String ofServiceJob = """
                count = @count
                migrate {
                  min_healthy_time = "1s"
                }
                reschedule {
                  delay = "@rescheduleDelay"
                  %s
                }
                %s""".formatted(
                mistake.settings.contains("replacements") ? """
                attempts  = @replacements
                interval  = "1h"
                unlimited = false""" : "", mistake.settings.contains("prefers") ? """
                affinity {
                  attribute = "${node.datacenter}"
                  value     = "@prefers"
                  weight    = 100
                }""" : "");
        String text = """
                job "@name" {
                  type = "%s"
                  update {
                    max_parallel = @updates
                    %s
                  }
                  group "web" {
                    %s
                    %s
                    network {
                      mode = "%s"
                      port "http" {}
                    }
                    task "web" {
                      driver       = "raw_exec"
                      kill_timeout = "@killTimeout"
                      %s
                      restart {
                        attempts = @attempts
                        delay    = "@restartDelay"
                      }
                      config {
                        command = "perl"
                        args    = ["local/server.pl"]
                      }
                      env {
                        ANSWER   = @answer
                        GRACEFUL = @graceful
                        START_UP = @startUp
                      }
                      resources {
                        cpu    = 20
                        memory = 32
                      }
                      template {
                        destination = "local/server.pl"
                        data        = <<END
                @server
                END
                      }
                    }
                  }
                }
                """.formatted(
                        isSystem ? "system" : "service",
                        isSystem ? "stagger = \"30s\"" : "min_healthy_time = \"1s\"",
                        isSystem ? "" : ofServiceJob,
                        isInTask ? "" : service,
                        form.contains("bridge") ? "bridge" : "host",
                        (isInTask ? service : "") + (mistake.settings.contains("setsEnvironment") ? TEMPLATE : ""));
        String all = mistake.settings + " " + SOUND + " name=" + name() + " provider="
                + (form.contains("nomad") ? "nomad" : "consul");
        for (String setting : all.strip().split(" ", -1)) {
            String[] parts = setting.split("=", -1);
            text = text.replace("@" + parts[0], parts[1]);
        }
        return new JobFile(name() + ".nomad", text.replace("@server", SERVER));
    }
}

package io.nonet.scenarios;

import io.nonet.scenarios.workload.JobFile;

/** The file of a job whose one task runs a script. */
record ShellJob(String name, String driver, String inJob, String inGroup, String script) {
    static final String SLEEP = "exec sleep 100000";

    /** Nomad neither restarts nor reschedules it. */
    static final String ONCE = """
            restart {
              attempts = 0
              mode     = "fail"
            }
            """;

    ShellJob(String name, String inJob, String inGroup, String script) {
        this(name, "raw_exec", inJob, inGroup, script);
    }

    ShellJob running(String next) {
        return new ShellJob(name, driver, inJob, inGroup, next);
    }

    JobFile file() {
        return new JobFile(name + ".nomad.hcl", """
                job "%s" {
                  %s
                  group "g" {
                    %s
                    task "t" {
                      driver = "%s"
                      config {
                        command = "/bin/sh"
                        args    = ["-c", "%s"]
                      }
                      resources {
                        cpu    = 10
                        memory = 32
                      }
                    }
                  }
                }
                """.formatted(name, inJob, inGroup, driver, script));
    }
}

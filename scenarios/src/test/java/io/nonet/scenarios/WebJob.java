package io.nonet.scenarios;

import io.nonet.scenarios.workload.JobFile;

/** The file of a job whose groups each run nginx as the service of their name. */
final class WebJob {
    static final String OK = "return 200 ok;";
    static final String BROKEN = "return 500;";

    private WebJob() {}

    static JobFile of(String inJob, String... groups) {
        return new JobFile("shop.nomad.hcl", "job \"shop\" {\n" + inJob + "\n" + String.join("\n", groups) + "}\n");
    }

    /** @param reply nginx's answer to all paths but that of the check */
    static String group(String name, String reply, String inGroup, String inService) {
        return """
        group "%1$s" {
          %3$s
          network {
            port "http" {}
          }
          service {
            name = "%1$s"
            port = "http"
            %4$s
            check {
              type     = "http"
              path     = "/health"
              interval = "1s"
              timeout  = "1s"
            }
          }
          task "server" {
            driver      = "raw_exec"
            kill_signal = "SIGQUIT"
            config {
              command = "nginx"
              args    = ["-c", "${NOMAD_TASK_DIR}/nginx.conf"]
            }
            template {
              destination = "local/nginx.conf"
              data        = <<-END
                daemon off; master_process off; error_log stderr; pid {{ env "NOMAD_TASK_DIR" }}/nginx.pid; events {}
                http { access_log off; server { listen {{ env "NOMAD_ADDR_http" }}; location /health { return 200; } location / { %2$s } } }
              END
            }
            resources {
              cpu    = 20
              memory = 32
            }
          }
        }
        """.formatted(name, reply, inGroup, inService);
    }
}

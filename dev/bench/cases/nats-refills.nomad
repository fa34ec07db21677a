# expect 0 Result: survived
# options: --against lost-client --max-outage 25s
# never Change (volume|ephemeral_disk|constraint)
# The stream has a copy on each of three servers. The replacement of a lost one starts empty and gets the messages from the others,
# and only then passes its check. So the files on the lost client are no loss.
job "events" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "3s"
  }

  group "server" {
    count = 3

    network {
      port "client" {
        static = 4222
      }

      port "route" {
        static = 6222
      }

      port "monitor" {
        static = 8222
      }
    }

    service {
      name = "events"
      port = "client"

      check {
        type     = "http"
        port     = "monitor"
        path     = "/healthz"
        interval = "1s"
        timeout  = "2s"
      }
    }

    service {
      name = "events-${NOMAD_ALLOC_INDEX}"
      port = "route"
    }

    task "nats" {
      driver = "docker"

      config {
        image        = "nonet/test-nats:1"
        network_mode = "host"
        args = [
          "--name", "events-${NOMAD_ALLOC_INDEX}",
          "--http_port", "8222",
          "--jetstream",
          "--store_dir", "/local/streams",
          "--cluster_name", "events",
          "--cluster", "nats://0.0.0.0:6222",
          "--routes", "nats://events-0.service.consul:6222,nats://events-1.service.consul:6222,nats://events-2.service.consul:6222",
        ]
      }
    }

    task "publisher" {
      driver = "docker"

      config {
        image        = "nonet/test-python:1"
        network_mode = "host"
        args         = ["python3", "/local/publish.py"]
      }

      lifecycle {
        hook    = "poststart"
        sidecar = true
      }

      template {
        destination = "local/publish.py"
        data        = <<-EOT
          import json, signal, socket, sys, time, uuid

          def ask(subject, body):
              inbox = uuid.uuid4().hex
              try:
                  with socket.create_connection(("127.0.0.1", 4222), timeout=2) as server, server.makefile() as lines:
                      lines.readline()
                      request = f"SUB {inbox} 1\r\nPUB {subject} {inbox} {len(body)}\r\n{body}\r\n"
                      server.sendall(b"CONNECT {}\r\n" + request.encode())
                      return any(line.startswith("MSG") for line in lines) and "error" not in json.loads(lines.readline())
              except (OSError, ValueError):
                  return False

          signal.signal(signal.SIGTERM, lambda *_: sys.exit())
          while not ask("$JS.API.STREAM.CREATE.clicks", json.dumps(dict(name="clicks", subjects=["click"], num_replicas=3))):
              time.sleep(0.5)
          while True:
              ask("click", time.ctime())
              time.sleep(0.2)
        EOT
      }
    }
  }
}

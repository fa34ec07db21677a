# A Redis whose service has the port of a proxy. That could lead to anybody's server, so it only prints what it gets.
job "sessions" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  group "sessions" {
    restart {
      delay = "1s"
    }

    network {
      mode = "bridge"

      port "proxy" {}

      port "redis" {
        to = 6379
      }
    }

    service {
      name = "sessions"
      port = "proxy"
    }

    task "redis" {
      driver = "docker"

      config {
        image = "nonet/test-redis:1"
      }
    }

    task "proxy" {
      driver = "raw_exec"

      config {
        command = "perl"
        args    = ["local/proxy.pl"]
      }

      template {
        destination = "local/proxy.pl"
        data        = <<-EOT
          use IO::Socket::INET;
          ($|, $SIG{PIPE}) = (1, 'IGNORE');
          $server = IO::Socket::INET->new(LocalPort => $ENV{NOMAD_PORT_proxy}, Listen => 99, ReuseAddr => 1) or die $!;
          while ($client = $server->accept) {
              while (sysread $client, $_, 9999) {
                  print;
                  print $client /PING/ ? "+PONG\r\n" : /SMEMBERS/ ? "*0\r\n" : "+OK\r\n";
              }
          }
        EOT
      }
    }
  }
}

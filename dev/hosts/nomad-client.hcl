# The files that a task of the driver exec finds in its root folder. By default Nomad copies all of /usr, which takes minutes on
# an emulated host.
client {
  chroot_env {
    "/etc/group" = "/etc/group"
    "/etc/passwd" = "/etc/passwd"
    "/usr/bin/bash" = "/usr/bin/bash"
    "/usr/bin/head" = "/usr/bin/head"
    "/usr/bin/sleep" = "/usr/bin/sleep"
    "/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2" = "/lib64/ld-linux-x86-64.so.2"
    "/lib/x86_64-linux-gnu/libc.so.6" = "/lib/x86_64-linux-gnu/libc.so.6"
    "/lib/x86_64-linux-gnu/libtinfo.so.6.5" = "/lib/x86_64-linux-gnu/libtinfo.so.6"
  }
}

# By default Nomad measures each task every second, which takes a fifth of an emulated processor.
telemetry {
  collection_interval = "1m"
}

jobs:
  gone: {files: gone.nomad}
  broken: {files: web.nomad, render: "echo no >&2; exit 3"}
  known:
    files: web.nomad
    render: exit 4
    accept: {finding: render-failed, text: exit code 4, reason: It is being mended.}

exclude:
  - {files: [archive, "other.*"], reason: Nobody deploys these.}
jobs:
  web:
    files: web.nomad
    # This renders a template for envsubst, and needs the program envsubst.
    render: |
      set -e
      placeholders=$(printf '%s\n')
      values=$(printf '%s\n' "$placeholders"; grep -h '' .env | tr -d '\r' | sed -E -e 's/^export //' -e "s/^([^=]*=)([\"'](.*)[\"']|([^ ]*))( +#.*)?\$/\\1\\3\\4/"; env)
      names=$(grep -oE '\$[{]?[A-Z][A-Za-z0-9_]*' <"$NONET_FILE" | tr -d '${' | grep -vxE 'HOME|NOMAD_.*|PATH' | sort -u)
      for name in $(echo "$names"); do value=$(printf '%s\n' "$values" | grep "^$name=" | tail -n 1); [ -n "$value" ] && export "$value" || { echo "No value for $name" >&2; exit 1; }; done
      envsubst "$(echo "$names" | sed 's/^/$/')" <"$NONET_FILE"
    reads: '.env'
    records: "PUT /files/{n} hello -> GET /files/{n}"
    retry: true
  rest:
    each: "*.nomad"

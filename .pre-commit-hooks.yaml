- id: nonet-dry-run
  name: nonet try --dry-run
  description: Reads the changed Nomad jobs of nonet.yaml without launching a cluster. Needs Docker, but no Java.
  entry: integrations/pre-commit
  language: script
  # Nonet finds out which jobs have changed. A job may read a file of any name, also one that the commit deletes.
  pass_filenames: false
  always_run: true
  stages: [pre-commit, manual]
  minimum_pre_commit_version: 3.2.0

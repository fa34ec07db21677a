<?xml version="1.0" encoding="UTF-8"?>
<testsuites><testsuite name="web.nomad.hcl" time="0.000" tests="1" errors="0" skipped="0" failures="0"><testcase name="dry-run" classname="web.nomad.hcl" time="0.000"><system-out>Not checked: whether the job starts: a dry run launches no cluster
</system-out></testcase></testsuite></testsuites>

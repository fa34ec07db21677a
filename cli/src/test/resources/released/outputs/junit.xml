<?xml version="1.0" encoding="UTF-8"?>
<testsuites><testsuite name="leader" time="14.460" tests="2" errors="0" skipped="0" failures="1"><testcase name="election" classname="leader" time="7.230"><system-out>1 step: kill the leader's agent.
From 5.2 s to the end Consul on consul-0 was killed, effect not confirmed.
Clients sent 1 request: 0 answered, 1 with an unknown outcome.
Consistency promises kept: 1 of 1.
Closest to its limit: election time, 1.9 seconds of at most 5 seconds.
3 checks held
Nothing confirmed the effect of kill-1.
run: 20260301T120000.000Z-leader-election
run it again: ./nonet scenario run leader-election --seed 42
check held: no acknowledged write is lost
election time: 1.9 seconds
</system-out></testcase><testcase name="election" classname="leader" time="7.230"><failure message="Check did not hold: no acknowledged write is lost." type="failed">a write is lost
at 7.220 s check did not hold: no acknowledged write is lost
expected 812 writes, but was 812 writes
</failure><system-out>1 step: kill the leader's agent.
From 5.2 s to the end Consul on consul-0 was killed, effect not confirmed.
Clients sent 1 request: 0 answered, 1 with an unknown outcome.
Consistency promises kept: 1 of 1.
0 of 1 checks held.
Closest to its limit: election time, 2.9 seconds of at most 5 seconds.
run: 20260301T130000.000Z-leader-election
run it again: ./nonet scenario run leader-election --seed 42
check did not hold: no acknowledged write is lost
election time: 2.9 seconds
</system-out></testcase></testsuite></testsuites>

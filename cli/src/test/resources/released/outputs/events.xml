<?xml version="1.0" ?>
<e:events xmlns="https://schemas.opentest4j.org/reporting/core/0.2.0" xmlns:e="https://schemas.opentest4j.org/reporting/events/0.2.0">
<e:started id="1" name="leader-election" time="2026-03-01T12:00:00Z"><metadata><tags><tag>failed</tag></tags></metadata><attachments><data time="2026-03-01T12:00:00.000000001"><entry key="runId">20260301T130000.000Z-leader-election</entry><entry key="command">./nonet scenario run leader-election --seed 42</entry><entry key="seed">42</entry><entry key="consul">1.14.3</entry><entry key="nomad">1.4.3</entry></data></attachments></e:started>
<e:started id="1.1" name="no acknowledged write is lost" parentId="1" time="2026-03-01T12:00:07.220Z"></e:started>
<e:finished id="1.1" time="2026-03-01T12:00:07.220Z"><result status="FAILED"><reason>812 writes</reason></result></e:finished>
<e:finished id="1" time="2026-03-01T12:00:07.230Z"><result status="FAILED"><reason>a write is lost</reason></result></e:finished>
</e:events>
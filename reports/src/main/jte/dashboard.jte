@import io.nonet.reports.html.Page.Assets
@param String cluster
@param Assets assets
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${assets.policy()}; connect-src 'self'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>${cluster} – Nonet</title>
<style>$unsafe{assets.style()}</style>
</head>
<body class="dashboard">
<header class="verdict" id="head">
<p class="badge" id="state" role="status">connecting</p>
<h1>Cluster ${cluster}</h1>
<p class="reason" id="problems"></p>
<dl class="facts"><div><dt>Consul leader</dt><dd id="consul-leader">–</dd></div><div><dt>Nomad leader</dt><dd id="nomad-leader">–</dd></div><div><dt>Consul members</dt><dd id="members">–</dd></div><div><dt>Running allocations</dt><dd id="running">–</dd></div><div><dt>Active faults</dt><dd id="active-faults">–</dd></div><div><dt>Last update</dt><dd id="seen-at">–</dd></div></dl>
</header>
<main>
<section aria-labelledby="h-faults"><h2 id="h-faults">Active faults</h2>
<p class="tools"><button type="button" id="heal-all">Heal all faults</button> <output id="busy" aria-live="polite"></output></p>
<p class="refused" id="refused" role="alert"></p>
<ul class="faults" id="faults"></ul>
<p class="reason" id="lost"></p>
</section>
<section aria-labelledby="h-nodes"><h2 id="h-nodes">Nodes</h2>
<div class="cards" id="nodes"></div>
</section>
<section aria-labelledby="h-services"><h2 id="h-services">Services</h2>
<p class="tools"><label>Calls from <select id="caller"></select></label> <label><input type="checkbox" id="spare-checks"> Spare health checks</label></p>
<div id="services"></div>
</section>
<section aria-labelledby="h-allocations"><h2 id="h-allocations">Allocations</h2>
<div class="scroll"><table><thead><tr><th scope="col">Job</th><th scope="col">Group</th><th scope="col">Allocation</th><th scope="col">Node</th><th scope="col">Desired</th><th scope="col">Status</th></tr></thead><tbody id="allocations"></tbody></table></div>
</section>
<section aria-labelledby="h-said"><h2 id="h-said">Activity</h2>
<ol class="said" id="said" aria-live="polite"></ol>
</section>
</main>
@for(String script : assets.scripts())
<script>$unsafe{script}</script>
@endfor
</body>
</html>

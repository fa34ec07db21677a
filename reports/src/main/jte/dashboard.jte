@import io.nonet.reports.internal.html.Page.Assets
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
<dl class="facts"><div><dt>Consul leader</dt><dd id="consul-leader">unknown</dd></div><div><dt>Nomad leader</dt><dd id="nomad-leader">unknown</dd></div><div><dt>Consul members</dt><dd id="members">unknown</dd></div><div><dt>Running allocations</dt><dd id="running">unknown</dd></div><div><dt>Active faults</dt><dd id="active-faults">unknown</dd></div><div><dt>Last update, UTC</dt><dd id="seen-at">–</dd></div></dl>
<p class="reason" id="problems" tabindex="0"></p>
</header>
<main>
<section aria-labelledby="h-faults"><h2 id="h-faults">Active faults</h2>
<div class="all"><button type="button" id="heal-all" disabled>Heal all faults</button> <div class="notes"><span class="refused" id="refused" role="alert"></span> <span class="refused" id="lost"></span> <output id="busy" aria-live="polite"></output></div></div>
<ul class="faults" id="faults" tabindex="0"></ul>
</section>
<section aria-labelledby="h-nodes"><h2 id="h-nodes">Nodes <span class="age" id="nodes-age"></span></h2>
<div class="cards" id="nodes"></div>
</section>
<section aria-labelledby="h-services"><h2 id="h-services">Services <span class="age" id="services-age"></span></h2>
<p class="tools"><label>Calls from <select id="caller"></select></label> <label><input type="checkbox" id="spare-checks"> Spare health checks</label></p>
<div class="cards" id="services"></div>
</section>
<section aria-labelledby="h-allocations"><h2 id="h-allocations">Allocations <span class="age" id="allocations-age"></span></h2>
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

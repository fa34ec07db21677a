'use strict';
// Shows the state of a running cluster, which the server sends repeatedly. It is inserted as text, never as markup.
(() => {
  const TOKEN = 'token';
  const MISSING = '? the token is missing or wrong: open the address that nonet dashboard printed';
  // Keeps the token for reloads in this tab, and removes it from the address, so that it is not in the history or in screenshots.
  const given = new URLSearchParams(location.hash.slice(1)).get(TOKEN);
  if (given) { sessionStorage.setItem(TOKEN, given); }
  const token = sessionStorage.getItem(TOKEN) || '';
  history.replaceState(null, '', '/');
  const at = id => document.getElementById(id);
  const make = (name, text, kind) => {
    const node = document.createElement(name);
    if (text) { node.textContent = text; }
    if (kind) { node.className = kind; }
    return node;
  };
  const refused = problem => { at('refused').textContent = problem; };
  const order = what => fetch('/faults', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'X-Nonet-Token': token },
    body: JSON.stringify(what)
  }).then(answer => (answer.ok ? '' : answer.text()), () => 'Nonet does not answer').then(refused);
  const button = (label, what) => {
    const node = make('button', label);
    node.type = 'button';
    node.dataset.order = JSON.stringify(what);
    return node;
  };
  document.addEventListener('click', event => {
    const node = event.target.closest('[data-order]');
    if (!node) { return; }
    const callers = node.closest('#services') ? { from: at('caller').value, spareChecks: at('spare-checks').checked } : {};
    order({ ...JSON.parse(node.dataset.order), ...callers });
  });
  at('heal-all').dataset.order = JSON.stringify({ action: 'heal-all' });

  const good = ['alive', 'ready'];
  const agent = (node, service, voters) => {
    const seen = node[service];
    const line = make('div', '', 'agent');
    const well = seen && good.includes(seen.status);
    line.append(make('b', service), make('span', seen ? seen.status : 'down', well ? 'well' : 'unwell'));
    if (seen && seen.leader) { line.append(make('span', 'leader', 'leads')); }
    if (node.runs.includes(`${service}-server`) && voters.length && !voters.includes(node.name)) { line.append(make('span', 'no vote', 'unwell')); }
    const tools = make('span', '', 'do');
    tools.append(button('Pause', { action: 'pause', node: node.name, service }), button('Kill', { action: 'kill', node: node.name, service }));
    line.append(tools);
    return line;
  };
  const hasConsul = node => node.runs.some(name => name.startsWith('consul'));
  const card = (node, voters, running) => {
    const box = make('article', '', node.up ? 'card' : 'card off');
    const head = make('div', '', 'agent');
    const tools = make('span', '', 'do');
    tools.append(button('Cut off', { action: 'isolate', node: node.name }), button('Power off', { action: 'power-off', node: node.name }));
    head.append(make('h3', node.name), make('span', node.up ? '' : 'powered off', 'unwell'), tools);
    box.append(head);
    if (hasConsul(node)) { box.append(agent(node, 'consul', voters.consul || [])); }
    if (node.role !== 'consul-server') { box.append(agent(node, 'nomad', voters.nomad || [])); }
    if (node.role === 'nomad-client') { box.append(make('div', `${running} running`, 'count')); }
    return box;
  };
  // Unchanged elements stay, so that they keep the keyboard focus.
  const put = (id, nodes) => {
    const holder = at(id);
    nodes.forEach((node, index) => {
      const old = holder.children[index];
      if (!old) { holder.append(node); } else if (old.outerHTML !== node.outerHTML) { old.replaceWith(node); }
    });
    while (holder.children.length > nodes.length) { holder.lastElementChild.remove(); }
  };
  const leader = (state, service) => state.nodes.filter(node => node[service] && node[service].leader).map(node => node.name).join(', ') || 'none';
  // The server checks each part of the cluster separately, so some may be unknown yet.
  const nothing = { problems: [], nodes: [], voters: {}, allocations: [], services: [], faults: [], lost: [], busy: [], said: [], seenAt: '', readySeenAt: '' };
  // While agents do not answer, the readiness check takes long.
  const asOf = state => (Date.parse(state.seenAt) - Date.parse(state.readySeenAt) > 3000 ? `, as of ${state.readySeenAt.slice(11, 19)}` : '');
  const show = news => {
    const state = { ...nothing, ...news };
    const known = state.readySeenAt !== '';
    at('state').textContent = known ? `${state.ready ? '✓ ready' : '✗ not ready'}${asOf(state)}` : '… checking';
    at('head').className = `verdict ${known ? (state.ready ? 'v-passed' : 'v-failed') : ''}`;
    at('problems').textContent = state.problems.join('\n');
    at('consul-leader').textContent = leader(state, 'consul');
    ['consul-leader', 'members'].forEach(id => { at(id).parentElement.style.display = state.nodes.length && !state.nodes.some(hasConsul) ? 'none' : ''; });
    at('nomad-leader').textContent = leader(state, 'nomad');
    at('members').textContent = `${state.nodes.filter(node => node.consul && node.consul.status === 'alive').length} of ${state.nodes.length} alive`;
    const running = state.allocations.filter(each => each.status === 'running');
    at('running').textContent = running.length;
    at('seen-at').textContent = state.seenAt.slice(11, 19);
    at('active-faults').textContent = state.faults.length;
    at('lost').textContent = state.lost.join('\n');
    at('busy').textContent = state.busy.join(', ');
    put('faults', state.faults.length === 0 ? [make('li', 'No active faults.', 'empty')] : state.faults.map(fault => {
      const line = make('li');
      line.append(make('strong', `${fault.id} ${fault.kind} `), make('span', `${fault.targets.join(', ')} `, 'targets'),
        make('span', fault.proof ? `– ${fault.proof} ` : '– not confirmed yet ', fault.proof ? '' : 'missing'),
        button('Heal', { action: 'heal', id: fault.id }));
      return line;
    }));
    put('nodes', state.nodes.map(node => card(node, state.voters, running.filter(each => each.node === node.name).length)));
    put('caller', [new Option('everybody', '*'), ...state.services.map(service => new Option(service, `service:${service}`))]);
    put('services', state.services.length === 0 ? [make('p', 'No job has a service.', 'empty')] : state.services.map(service => {
      const line = make('div', '', 'agent');
      const tools = make('span', '', 'do');
      tools.append(button('Cut', { action: 'cut-service', service }), button('Delay 300 ms', { action: 'slow-service', service }),
        button('Lose 30 %', { action: 'lossy-service', service }));
      line.append(make('h3', service), tools);
      return line;
    }));
    put('allocations', state.allocations.map(each => {
      const row = make('tr');
      row.append(...[each.job, each.group, each.id.slice(0, 8), each.node, each.desired, each.status].map(text => make('td', text)));
      return row;
    }));
    put('said', state.said.map(text => make('li', text)));
  };
  const events = new EventSource(`/events?token=${encodeURIComponent(token)}`);
  events.onmessage = event => show(JSON.parse(event.data));
  events.onerror = () => {
    // The browser reconnects if there is no answer, but not if the server refuses.
    at('state').textContent = events.readyState === EventSource.CLOSED ? MISSING : '? nonet dashboard has ended or does not answer';
    at('head').className = 'verdict';
  };
})();

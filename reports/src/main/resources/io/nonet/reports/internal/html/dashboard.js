'use strict';
// Shows the state of a running cluster, which the server sends repeatedly. It is inserted as text, never as markup.
(() => {
  const TOKEN = 'token';
  const UNKNOWN = 'unknown';
  // What was read longer ago than this many seconds is shown with its age.
  const CURRENT = 6;
  // Keeps the token for reloads in this tab, and removes it from the address, so that it is not in the history or in screenshots.
  const takeToken = () => {
    const given = new URLSearchParams(location.hash.slice(1)).get(TOKEN);
    if (given) { sessionStorage.setItem(TOKEN, given); }
    history.replaceState(null, '', '/');
    return Boolean(given);
  };
  takeToken();
  // A browser does not load the page again if only the fragment of its address changes.
  addEventListener('hashchange', () => { if (takeToken()) { location.reload(); } });
  const token = sessionStorage.getItem(TOKEN) || '';
  const at = id => document.getElementById(id);
  const make = (name, text, kind, ...children) => {
    const node = document.createElement(name);
    if (text) { node.textContent = text; }
    if (kind) { node.className = kind; }
    node.append(...children);
    return node;
  };

  // The server reads each part of the cluster separately, so some may be missing.
  const nothing = { busy: [], refused: [], said: [] };
  let state = nothing;
  // Why no news arrives; empty while it does.
  let silence = '';
  let heardAt = Date.now();
  // The last order that the server has not accepted.
  let rejected = [];
  const isLive = () => !silence && !state.gone;
  const age = part => Math.round((Date.parse(state.now) - Date.parse(part.seenAt) + (silence ? Date.now() - heardAt : 0)) / 1000);
  const isOld = part => !part || !isLive() || age(part) > CURRENT;
  const ago = part => (age(part) < 120 ? `${age(part)} s ago` : `${Math.floor(age(part) / 60)} min ago`);

  const isSame = (one, other) => ['action', 'node', 'service', 'id'].every(key => one[key] === other[key]);
  const order = what => fetch('/faults', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'X-Nonet-Token': token },
    body: JSON.stringify(what)
  }).then(answer => (answer.ok ? '' : answer.text()), () => 'Nonet does not answer.').then(text => {
    rejected = text ? [{ order: what, text }] : [];
    show();
  });
  document.addEventListener('click', event => {
    const node = event.target.closest('[data-order]');
    // The second click of a double click counts up.
    if (!node || event.detail > 1 || node.getAttribute('aria-disabled') === 'true') { return; }
    const callers = node.closest('#services') ? { from: at('caller').value, spareChecks: at('spare-checks').checked } : {};
    order({ ...JSON.parse(node.dataset.order), ...callers });
  });
  at('heal-all').dataset.order = JSON.stringify({ action: 'heal-all' });
  const button = (label, what) => {
    const node = make('button', label);
    node.type = 'button';
    node.dataset.order = JSON.stringify(what);
    node.disabled = !isLive();
    // Unlike a disabled button, this one keeps the focus.
    node.setAttribute('aria-disabled', state.busy.some(action => isSame(action.order, what)));
    return node;
  };
  const refusal = isOwn => [...rejected, ...state.refused].filter(one => isOwn(one.order)).map(one => `${one.text}\n`).join('');
  const notes = (card, isOwn, condition, more) => {
    const refused = make('span', refusal(isOwn), 'refused');
    refused.setAttribute('role', 'alert');
    const faults = (state.faults || []).filter(fault => fault.cards.includes(card))
      .map(fault => `${fault.id} ${fault.kind}${fault.targets.length === 1 && fault.targets[0].startsWith(`${card}/`) ? ` ${fault.targets[0].slice(card.length + 1)}` : ''}`);
    return make('div', '', 'notes', refused, make('span', `${condition}${faults.length ? `${faults.join(', ')}. ` : ''}`, 'unwell'), make('span', more, 'count'));
  };

  const good = ['alive', 'ready'];
  const runs = (node, service) => (service === 'consul' ? node.runs.some(name => name.startsWith('consul')) : node.role !== 'consul-server');
  const agent = (node, service, down) => {
    const seen = node[service];
    const voters = state.status.voters[service] || [];
    const text = seen ? seen.status : down;
    const line = make('div', '', 'agent', make('b', service), make('span', text, text === UNKNOWN ? '' : good.includes(text) ? 'well' : 'unwell'));
    const lacksVote = node.runs.includes(`${service}-server`) && voters.length && !voters.includes(node.name);
    line.append(
      seen && seen.leader ? make('span', 'leader', 'leads') : make('span', lacksVote ? 'no vote' : '', 'unwell'),
      make('span', '', 'do', button('Pause', { action: 'pause', node: node.name, service }), button('Kill', { action: 'kill', node: node.name, service })));
    return line;
  };
  const runningOn = node => {
    const all = state.allocations;
    if (node.role !== 'nomad-client' && !node.runs.includes('nomad-client')) { return ''; }
    if (isOff(node.name)) { return '0 running'; }
    if (!all) { return 'allocations unknown'; }
    const count = all.running[node.name] || 0;
    if (isOld(all)) { return `${count} running ${ago(all)}`; }
    return count && !(node.nomad && good.includes(node.nomad.status)) ? `Nomad still lists ${count} as running` : `${count} running`;
  };
  // Nomad lists an allocation as running for some time after its machine has gone, and without a leader the list is an old one.
  const isOff = name => Boolean(state.status) && !state.status.silent.includes(name) && state.status.nodes.some(node => node.name === name && !node.up);
  const statusOf = allocation => {
    if (!['running', 'pending'].includes(allocation.status)) { return allocation.status; }
    if (isOff(allocation.node)) { return 'down with its machine'; }
    return isOld(state.allocations) ? `${UNKNOWN}, was ${allocation.status}` : allocation.status;
  };
  const running = () => Object.entries(state.allocations.running).reduce((sum, [node, count]) => sum + (isOff(node) ? 0 : count), 0);
  const card = node => {
    const isSilent = state.status.silent.includes(node.name);
    const head = make('div', '', 'agent', make('h3', node.name),
      make('span', '', 'do', button('Cut off', { action: 'isolate', node: node.name }), button('Power off', { action: 'power-off', node: node.name })));
    return make('article', '', node.up ? 'card' : 'card off', head,
      ...['consul', 'nomad'].filter(service => runs(node, service)).map(service => agent(node, service, isSilent ? UNKNOWN : 'down')),
      notes(node.name, what => what.node === node.name, node.up ? '' : isSilent ? 'The machine does not answer. ' : 'It is powered off. ', runningOn(node)));
  };
  const serviceCard = service => make('article', '', 'card',
    make('div', '', 'agent', make('h3', service), make('span', '', 'do', button('Cut', { action: 'cut-service', service }),
      button('Delay 300 ms', { action: 'slow-service', service }), button('Lose 30 %', { action: 'lossy-service', service }))),
    notes(`service:${service}`, what => what.service === service && !what.node, '', state.services.names.includes(service) ? '' : 'no instance'));
  const faultLine = fault => make('li', '', '', button('Heal', { action: 'heal', id: fault.id }), make('div', '', 'notes',
    make('strong', `${fault.name} `), make('span', refusal(what => what.id === fault.id), 'refused'),
    make('span', fault.proof ? `– ${fault.proof}` : '– not confirmed yet', fault.proof ? '' : 'missing'), make('span', `; since ${fault.since.slice(11, 19)} UTC`)));

  // Changes the page where it differs, so that the buttons stay, and keep the keyboard focus.
  const put = (holder, nodes) => {
    nodes.forEach((node, index) => {
      const old = holder.childNodes[index];
      if (!old) {
        holder.append(node);
      } else if (old.nodeName !== node.nodeName || old.dataset?.order !== node.dataset?.order || (node.nodeType === Node.TEXT_NODE && old.data !== node.data)) {
        old.replaceWith(node);
      } else if (!old.isEqualNode(node)) {
        old.getAttributeNames().filter(name => !node.hasAttribute(name)).forEach(name => old.removeAttribute(name));
        node.getAttributeNames().forEach(name => old.setAttribute(name, node.getAttribute(name)));
        put(old, [...node.childNodes]);
      }
    });
    while (holder.childNodes.length > nodes.length) { holder.lastChild.remove(); }
  };
  const write = (id, text) => put(at(id), [document.createTextNode(text)]);
  // Each card keeps the place that it first got, and one that is gone leaves a gap. So no button takes the place of another.
  const places = { nodes: [], services: [] };
  const placed = (id, keys) => {
    places[id] = [...new Set([...places[id], ...keys])];
    return places[id];
  };

  const leader = service => {
    const nodes = state.status.nodes;
    const servers = nodes.filter(node => node.runs.includes(`${service}-server`));
    // A server that is killed or paused cannot lead, but one that only this host cannot reach can.
    const isHalted = node => (state.faults || []).some(fault => ['kill', 'stop', 'pause'].includes(fault.kind) && fault.targets.includes(`${node.name}/${service}`));
    const isUnknown = servers.some(node => state.status.silent.includes(node.name) || ([UNKNOWN, 'no answer'].includes(node[service]?.status) && !isHalted(node)));
    return nodes.filter(node => node[service] && node[service].leader).map(node => node.name).join(', ') || (isUnknown ? UNKNOWN : 'none');
  };
  const members = () => {
    const agents = state.status.nodes.map(node => node.consul && node.consul.status);
    const isKnown = agents.some(status => status && ![UNKNOWN, 'no answer'].includes(status));
    return isKnown ? `${agents.filter(status => status === 'alive').length} of ${agents.length} alive` : UNKNOWN;
  };
  const fact = (id, part, value) => write(id, state.gone ? '–' : !part ? UNKNOWN : `${value()}${isOld(part) ? `, ${ago(part)}` : ''}`);
  const section = (id, part, why) => {
    write(`${id}-age`, state.gone || !isOld(part) ? '' : part ? `as of ${ago(part)}${isLive() ? why : ''}` : UNKNOWN);
    at(id).closest('section').classList.toggle('old', isOld(part));
  };
  const showHead = () => {
    const status = state.status;
    const verdict = () => `${status.ready ? '✓ ready' : '✗ not ready'}${isOld(status) ? `, ${ago(status)}` : ''}`;
    write('state', state.gone ? '✗ the cluster is gone' : silence || (status ? verdict() : '… checking'));
    at('head').className = `verdict ${isOld(status) ? '' : status.ready ? 'v-passed' : 'v-failed'}`;
    const missing = silence.includes(TOKEN) ? ['Open the address that nonet dashboard printed.'] : [];
    write('problems', state.gone ? 'It was removed. You can close this page, and end nonet dashboard.' : (isLive() && status ? status.problems : missing).join('\n'));
    ['consul-leader', 'members'].forEach(id => { at(id).parentElement.hidden = Boolean(status) && !status.nodes.some(node => runs(node, 'consul')); });
    fact('consul-leader', status, () => leader('consul'));
    fact('nomad-leader', status, () => leader('nomad'));
    fact('members', status, members);
    fact('running', state.allocations, running);
    fact('active-faults', state.faults && { seenAt: state.now }, () => state.faults.length);
    write('seen-at', status ? status.seenAt.slice(11, 19) : '–');
  };
  const showFaults = () => {
    const faults = state.gone ? [] : state.faults || [];
    const hadFocus = at('faults').contains(document.activeElement);
    const lines = faults.map(faultLine);
    put(at('faults'), lines.length || !state.faults || state.gone ? lines : [make('li', 'No active faults.', 'empty')]);
    if (hadFocus && document.activeElement === document.body) { at('faults').focus({ preventScroll: true }); }
    at('heal-all').disabled = !isLive() || !state.faults;
    write('refused', refusal(what => !what.node && !what.service && !faults.some(fault => fault.id === what.id)));
    write('lost', isLive() && state.status && faults.length ? state.status.warnings.join('\n') : '');
    write('busy', isLive() ? state.busy.map(action => action.text).join(', ') : '');
  };
  const show = () => {
    const { status, services, allocations } = state.gone ? {} : state;
    showHead();
    showFaults();
    put(at('nodes'), !status ? [] : placed('nodes', status.nodes.map(node => node.name)).map(name => {
      const node = status.nodes.find(one => one.name === name);
      return node ? card(node) : make('p', `${name} was removed.`, 'empty');
    }));
    const names = services ? placed('services', services.names) : [];
    put(at('caller'), [new Option('everybody', '*'), ...names.map(service => new Option(service, `service:${service}`))]);
    put(at('services'), services && !names.length ? [make('p', 'No job has a service.', 'empty')] : names.map(serviceCard));
    const rows = (allocations ? allocations.latest : [])
      .map(each => make('tr', '', '', ...[each.job, each.group, each.id.slice(0, 8), each.node, each.desired, statusOf(each)].map(text => make('td', text))));
    const older = allocations ? allocations.count - rows.length : 0;
    put(at('allocations'), older ? [...rows, make('tr', '', '', make('td', `and ${older} older ones`, 'empty'))] : rows);
    section('nodes', status, '');
    section('services', services, '');
    section('allocations', allocations, ', since no leader answers');
    put(at('said'), state.said.map(text => make('li', text)));
  };

  const events = new EventSource(`/events?token=${encodeURIComponent(token)}`);
  events.onmessage = event => {
    state = { ...nothing, ...JSON.parse(event.data) };
    if (silence) { rejected = []; }
    silence = '';
    heardAt = Date.now();
    show();
  };
  const SILENT = '? nonet dashboard has ended or does not answer';
  events.onerror = () => {
    // The browser reconnects if there is no answer, but not if the server refuses.
    silence = events.readyState === EventSource.CLOSED ? '? the token is missing or wrong' : SILENT;
    show();
  };
  // The server sends its time each second. A process that is suspended keeps its connection open.
  setInterval(() => {
    if (!silence && Date.now() - heardAt > CURRENT * 1000) { silence = SILENT; }
    if (silence) { show(); }
  }, 1000);
})();

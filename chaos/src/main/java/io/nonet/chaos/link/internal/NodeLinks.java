package io.nonet.chaos.link.internal;

import java.util.List;

/**
 * The state that the links of one node should have.
 *
 * @param proxies all listeners of its Toxiproxy
 * @param outgoing packet filter rules for what it sends
 * @param incoming packet filter rules for what it receives
 * @param delays of datagrams that it sends, as arguments for {@code /usr/local/lib/nonet/delay} of the machine image: latency and
 *     jitter in milliseconds, such as {@code 200:50}. A rule refers to a delay by its position in this list, from 1, in hexadecimal
 */
record NodeLinks(List<ToxicProxy> proxies, List<String> outgoing, List<String> incoming, List<String> delays) {
    boolean onlyAddsRulesTo(NodeLinks was) {
        return proxies.equals(was.proxies) && outgoing.containsAll(was.outgoing) && incoming.containsAll(was.incoming);
    }

    boolean hasRules() {
        return !outgoing.isEmpty() || !incoming.isEmpty();
    }
}

# Writes the packet filter's table for the traffic of tasks. It acts on the caller's node, after connection tracking and before ports
# are mapped; for a caller that is no client, on the node of the instance, unless that is an exposed service, which has no node.
package Rules;
use strict;
use warnings;

our $TABLE = 'ip nonet_tasks';
our $LOOPBACK = '127.0.0.1';
# Values of the field DSCP that are meant for local use. A probe is hit but not counted; its control is not hit.
our ($PROBE, $CONTROL) = (59, 63);
# Marks of connections that are not a local task's. A check is what the node itself sends to its own address.
my ($EXEMPT, $OTHER_CLIENT, $CHECK, $OUTSIDER) = (1, 2, 3, 4);
# The agents' ports have links, and Toxiproxy's stays open for Nonet.
my $NOT_AGENTS = 'meta l4proto { tcp, udp } ct original proto-dst != { 4646, 4647, 4648, 8200, 8300, 8301, 8474, 8501 }';

sub mark { return 16 + hex substr shift, 0, 7 }
sub set { return '{ ' . join(', ', @_) . ' }' }

# The match for the callers of a call on this node; nothing if there are none.
sub callers {
    my ($order, $call) = @_;
    my $from = $call->{from};
    return @{ $call->{callers} } ? 'ct mark ' . set(map { mark($_) } @{ $call->{callers} }) : () if $from->{urls};
    my @spared = ($OTHER_CLIENT, $order->{sparesChecks} ? $CHECK : ());
    return 'ct mark != ' . set(@spared) unless $from->{address};
    return 'ct mark != ' . set(@spared, $OUTSIDER) if $from->{address} eq $order->{self};
    return "ct mark $OUTSIDER ct original ip saddr $from->{address}";
}

# The rules that mark connections as they arrive, and as they leave this node's own network.
sub marking {
    my ($order, $tasks) = @_;
    my @arriving = ("iifname \"eth*\" ct mark set $OUTSIDER", 'ip saddr ' . set(@{ $order->{clients} }) . " ct mark set $OTHER_CLIENT");
    my @leaving = ("meta skuid \"toxiproxy\" ct mark set $EXEMPT return", "ct mark 0 ip daddr $order->{self} ct mark set $CHECK");
    for my $id (sort keys %$tasks) {
        my ($task, $then) = ($tasks->{$id}, 'ct mark set ' . mark($id));
        push @arriving, "ip saddr $_ $then" for sort keys %{ $task->{networks} };
        push @leaving, 'meta l4proto { tcp, udp } th sport . ip daddr . th dport ' . set(@{ $task->{older} }) . " $then" if @{ $task->{older} };
        # A node does not know how deep its own group lies on the host.
        for my $group (sort keys %{ $task->{groups} }) {
            push @leaving, "socket cgroupv2 level $_ \"../../..$group\" $then" for 1 .. 8;
        }
    }
    return \@arriving, \@leaving;
}

# Adds the rules of one order. PROXIES has the port of Toxiproxy for each call and instance.
sub add {
    my ($id, $order, $proxies, $filter, $redirect) = @_;
    my $action = $order->{action};
    if ($action eq 'watch') {
        push @$filter, 'ct direction original ct mark > 15 meta l4proto { tcp, udp } update @calls { ct mark . ip daddr . th dport }';
    }
    my ($heard_by, $hears) = map { set(@{ $order->{$_} // [$order->{self}] }) } qw(muteExcept deafExcept);
    push @$filter, "$NOT_AGENTS ip daddr != $heard_by ip daddr $_ drop" for @{ $order->{mute} // [] };
    push @$filter, "$NOT_AGENTS iifname \"eth*\" ip saddr != $hears ip saddr $_ drop" for @{ $order->{deaf} // [] };
    for my $call (@{ $order->{calls} }) {
        my $callers = callers($order, $call) or next;
        for my $instance (@{ $call->{instances} }) {
            my ($address, $port) = split /:/, $instance;
            my $to = "$callers ct original ip daddr $address ct original proto-dst $port";
            my ($tcp, $any) = ("meta l4proto tcp $to", "meta l4proto { tcp, udp } $to");
            my $proxy = $proxies->{"$call->{name}>$instance"};
            push @$filter, "$tcp ct direction original ct mark != $CHECK ip dscp != $PROBE tcp flags & rst == 0 counter name $id";
            push @$filter, "meta l4proto udp $to ct direction original counter name $id" unless $proxy;
            if ($proxy) {
                # An open connection cannot be moved to a proxy. One that an overlapping order has sent to its own stays.
                my $proxied = set(sort map { $proxies->{$_} } grep { /\Q>$instance\E$/ } keys %$proxies);
                push @$filter, "$tcp ct state established ct direction original ct reply proto-src != $proxied reject with tcp reset";
                push @$redirect, "$tcp dnat to $order->{self}:$proxy";
            } elsif ($action eq 'refuse') {
                push @$filter, "$tcp ct direction original reject with tcp reset", "$any ct direction original reject";
            } else {
                push @$filter, $any . ($order->{percent} < 100 ? " numgen random mod 100 < $order->{percent}" : '') . ' drop';
            }
        }
    }
}

# The text for nft. Loading it again keeps what was counted.
sub table {
    my ($orders, $tasks, $proxies) = @_;
    my @ids = sort keys %$orders;
    my $any = $orders->{ $ids[0] };
    my (@filter, @redirect);
    add($_, $orders->{$_}, $proxies, \@filter, \@redirect) for @ids;
    my ($arriving, $leaving) = marking($any, $tasks);
    my $scope = $any->{subnet};
    if (grep { /^\Q$LOOPBACK:/ } map { @{ $_->{instances} } } map { @{ $_->{calls} } } values %$orders) {
        $scope = set($scope, $LOOPBACK);
        splice @$leaving, 1, 0, "ct mark 0 ip daddr $LOOPBACK ct mark set $CHECK";
    }
    my $entry = "ct original ip daddr != $scope return; ip dscp $CONTROL ct mark set $EXEMPT; ct mark $EXEMPT return";
    local $" = "\n";
    return <<~END;
        table $TABLE
        flush table $TABLE
        table $TABLE {
          @{[ map { "counter $_ {}" } @ids ]}
          set calls { type mark . ipv4_addr . inet_service; flags dynamic; size 65535; }
          chain mark_arriving { @$arriving
          }
          chain mark_leaving { @$leaving
          }
          chain faults { ct mark $EXEMPT return
            @filter
          }
          chain to_proxies { ct mark $EXEMPT return
            @redirect
          }
          chain arriving { type filter hook prerouting priority -150; iifname "lo" return; $entry; ct direction original jump mark_arriving; jump faults; }
          chain leaving { type filter hook output priority -150; $entry; ct direction original jump mark_leaving; jump faults; }
          chain redirect_arriving { type nat hook prerouting priority -120; jump to_proxies; }
          chain redirect_leaving { type nat hook output priority -120; jump to_proxies; }
        }
        END
}

1;

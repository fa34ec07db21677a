# Works out whom an order hits, and whether it has kept up with them. It reads and changes nothing but the order. Times are in seconds.
package Orders;
use strict;
use warnings;
use JSON::PP;
use Rules;
use Tasks;

# Where the node's agents list the callers and instances of these orders.
sub urls {
    my %urls = map { $_ => 1 } map { @{ $_->{urls} // [] } } map { @$_{qw(from to)} } map { @{ $_->{calls} } } @_;
    return sort keys %urls;
}

# [ALLOCATION, ADDRESS, PORT, whether a test has exposed it] for each entry of an agent's list; nothing if the text is no list.
sub listed {
    my ($text) = @_;
    my $list = eval { decode_json($text) // [] };
    return unless ref $list eq 'ARRAY';
    return [map {
        [(($_->{AllocID} // $_->{ServiceID} // $_->{ID}) =~ /($Tasks::ID)/)[0] // '', $_->{ServiceAddress} || $_->{Address} || '', $_->{ServicePort} // $_->{Port},
            ($_->{ServiceMeta} // {})->{'nonet-exposed'} ? 1 : 0]
    } @$list];
}

# Gives each call of an order its callers on this node, and its instances. What was listed once stays for as long as it may run.
sub resolve {
    my ($order, $tasks, $answers, $now) = @_;
    my %nodes = map { $_ => 1 } @{ $order->{nodes} };
    for my $call (@{ $order->{calls} }) {
        my %listed;
        for my $side (qw(from to)) {
            $listed{$side} = [map { @{ $order->{answers}{$_} = $answers->{$_} // $order->{answers}{$_} // [] } } @{ $call->{$side}{urls} // [] }];
        }
        my %callers = map { $_ => 1 } @{ $call->{callers} // [] }, map { $_->[0] } @{ $listed{from} };
        $call->{callers} = [sort grep { $tasks->{$_} } keys %callers];
        my $seen = $call->{seen} //= { map { $_ => $now } grep { $nodes{s/:.*//r} } @{ $call->{known} // [] } };
        # A node that is no client asks no agent, and has "fixed" instances.
        for my $instance (grep { ($nodes{ $_->[1] } || $_->[3]) && $_->[2] } @{ $listed{to} }, map { ['', split(/:/), 1] } @{ $call->{fixed} // [] }) {
            my ($allocation, $address, $port) = @$instance;
            $seen->{"$address:$port"} = $now;
            # The check of a service that is registered at an agent often calls localhost.
            $seen->{"$Rules::LOOPBACK:$port"} = $now if !$allocation && !$call->{from}{urls} && $address eq $order->{self};
        }
        # An instance answers for its shutdown_delay after it has left the list.
        $call->{instances} = [sort grep { $now - $seen->{$_} < 30 } keys %$seen];
    }
}

# Notes a round of the follower: its "error", if it had one, the agents' "answers", and whether it has "changed" the rules. An order
# that was behind for too long, and then needed other rules, has missed calls. No later round makes up for that.
sub note_round {
    my ($order, $now, %round) = @_;
    $order->{missed} //= behind($order, $now) if $round{changed};
    my ($silent) = grep { !$round{answers}{$_} } urls($order);
    $order->{error} = $round{error} || $silent && 'its agent does not answer ' . $silent =~ s/\?.*//r;
    $order->{followed} = $now unless $order->{error};
}

# For how long and why an order has not been followed; undefined if that is within its patience.
sub behind {
    my ($order, $now) = @_;
    my $seconds = $now - ($order->{followed} // $now);
    return undef unless $order->{patience} && $seconds > $order->{patience};
    return "it did not follow the tasks for $seconds s: " . ($order->{error} || 'the service task-traffic did not run, or hung');
}

1;

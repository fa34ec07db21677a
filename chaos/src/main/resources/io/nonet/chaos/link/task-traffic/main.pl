# Keeps this client's packet filter and Toxiproxy as the orders of the host say, while instances come and go.
#
#   apply ID ORDER       puts an order, in JSON, in place
#   remove ID            ends it, and prints how many packets of callers it has met
#   keep ID…             ends all others, and prints their ids
#   probe ORDER WORD…    runs call.pl with these words where the order's callers are, and prints each line after the caller
#   calls                prints "MARK ADDRESS:PORT" for each call that an order has watched
#   follow               repeats the work until no order and no proxy is left
use strict;
use warnings;
use Fcntl ':flock';
use JSON::PP;
# The modules FindBin and lib would take a third of this script's time to start.
my $Bin;
BEGIN { unshift @INC, $Bin = __FILE__ =~ s{/[^/]*$}{}r }
use Rules;
use Tasks;

my $SERVICE = '/etc/service/task-traffic';
my $RETRIES = '/proc/sys/net/ipv4/tcp_syn_retries';
my $JSON = JSON::PP->new->canonical;
my $state;

sub locked {
    open my $lock, '>', "$Bin/lock" or die "lock: $!\n";
    flock $lock, LOCK_EX;
    $state = decode_json(Tasks::content("$Bin/state") || '{"orders": {}}');
    my $done = eval { shift->(); 1 };
    Tasks::put("$Bin/state.new", $JSON->encode($state)) and rename "$Bin/state.new", "$Bin/state";
    $done or die $@;
}

# The allocations and instances that the node's agents list at each address of these orders, if they answer.
sub ask {
    my %urls = map { $_ => 1 } map { @{ $_->{urls} // [] } } map { @$_{qw(from to)} } map { @{ $_->{calls} } } @_;
    my @urls = sort keys %urls or return;
    open my $curl, '-|',
        qw(curl -sfg --max-time 1 --cacert /etc/nonet/tls/ca.pem --cert /etc/nonet/tls/node.pem --key /etc/nonet/tls/node-key.pem),
        '--write-out', "\036", (-e "$Bin/token" ? ('--header', "\@$Bin/token") : ()), @urls or die "curl: $!\n";
    my @texts = split /\036/, do { local $/; <$curl> }, -1;
    my %answers;
    for my $url (@urls) {
        my $text = shift @texts or next;
        my $list = eval { decode_json($text) // [] } or next;
        $answers{$url} = [map {
            [(($_->{AllocID} // $_->{ServiceID} // $_->{ID}) =~ /($Tasks::ID)/)[0] // '', $_->{ServiceAddress} || $_->{Address} || '', $_->{ServicePort} // $_->{Port}]
        } @$list];
    }
    return %answers;
}

# Gives each call of an order its callers on this node, and its instances. What was listed once stays for as long as it may run.
sub resolve {
    my ($order, $tasks, $answers) = @_;
    my %nodes = map { $_ => 1 } @{ $order->{nodes} };
    for my $call (@{ $order->{calls} }) {
        my %listed;
        for my $side (qw(from to)) {
            $listed{$side} = [map { @{ $order->{answers}{$_} = $answers->{$_} // $order->{answers}{$_} // [] } } @{ $call->{$side}{urls} // [] }];
        }
        my %callers = map { $_ => 1 } @{ $call->{callers} // [] }, map { $_->[0] } @{ $listed{from} };
        $call->{callers} = [sort grep { $tasks->{$_} } keys %callers];
        my $seen = $call->{seen} //= { map { $_ => time } grep { $nodes{s/:.*//r} } @{ $call->{known} // [] } };
        $seen->{"$_->[1]:$_->[2]"} = time for grep { $nodes{ $_->[1] } && $_->[2] } @{ $listed{to} };
        # An instance answers for its shutdown_delay after it has left the list.
        $call->{instances} = [sort grep { time - $seen->{$_} < 30 } keys %$seen];
    }
}

sub toxiproxy {
    my ($method, $path, $body) = @_;
    require HTTP::Tiny;
    my $answer = HTTP::Tiny->new(timeout => 15)->request($method, "http://127.0.0.1:8474/proxies$path", $body ? { content => encode_json($body) } : {});
    $answer->{success} or die "Toxiproxy: $method $path: $answer->{content}\n";
    return $answer->{content} && decode_json($answer->{content});
}

# Gives each call with toxics a proxy to each instance, and returns their ports. Another stays until its connections have ended.
sub converge_proxies {
    my (%wanted, %ports);
    for my $order (grep { $_->{action} eq 'proxy' } values %{ $state->{orders} }) {
        for my $call (grep { Rules::callers($order, $_) } @{ $order->{calls} }) {
            $wanted{"$call->{name}>$_"} = $order for @{ $call->{instances} };
        }
    }
    return {} unless %wanted || $state->{hasProxies};
    $state->{hasProxies} = 1;
    my $found = toxiproxy(GET => '');
    $found->{$_} //= toxiproxy(POST => '', { name => $_, listen => "$wanted{$_}{self}:0", upstream => s/.*>//r }) for keys %wanted;
    my @own = grep { /^tasks\./ } keys %$found;
    for my $name (@own) {
        my ($path, $port) = ('/' . $name =~ s/>/%3E/r, $found->{$name}{listen} =~ s/.*://r);
        my %toxics = map { $_->{name} => $_ } $wanted{$name} ? @{ $wanted{$name}{toxics} } : ();
        delete $toxics{ $_->{name} } or toxiproxy(DELETE => "$path/toxics/$_->{name}") for @{ $found->{$name}{toxics} };
        toxiproxy(POST => "$path/toxics", $_) for values %toxics;
        $ports{$name} = $port if $wanted{$name};
        toxiproxy(DELETE => $path) unless $wanted{$name} || ($state->{rules} // '') =~ /:$port\b/ || `ss -Htn sport = :$port`;
    }
    $state->{hasProxies} = @own;
    return \%ports;
}

sub converge {
    my ($answers, $is_forced) = @_;
    my $orders = $state->{orders};
    my $tasks = %$orders ? Tasks::all() : {};
    $tasks->{$_}{older} = $state->{older}{$_} //= [Tasks::older_connections(@{ $tasks->{$_}{shared} })] for keys %$tasks;
    delete $state->{older} unless %$orders;
    resolve($_, $tasks, $answers) for values %$orders;
    my $proxies = converge_proxies();
    my $rules = %$orders ? Rules::table($orders, $tasks, $proxies) : "table $Rules::TABLE\ndelete table $Rules::TABLE\n";
    # A task that restarts gets a new group of the old name.
    $rules .= '# ' . join(' ', sort map { (stat)[1] // () } map { keys %{ $_->{groups} } } values %$tasks) . "\n";
    if ($is_forced || $rules ne ($state->{rules} // '')) {
        open my $nft, '|-', qw(nft -f -) or die "nft: $!\n";
        print $nft $rules;
        close $nft or die "nft refuses the rules\n";
        $state->{rules} = $rules;
    }
    # A node gives a connection up after 3 s, for its links. That would be a time-out which its tasks do not have elsewhere.
    if (grep { $_->{action} =~ /drop|cut/ } values %$orders) {
        $state->{retries} //= Tasks::content($RETRIES);
        Tasks::put($RETRIES, 6);
    } elsif ($state->{retries}) {
        Tasks::put($RETRIES, delete $state->{retries});
    }
}

# A task may end between the look at it and the loading of its rules.
sub enforce { eval { converge(@_, 1); 1 } or converge(@_, 1) }

# The commands that put a program where a caller is, by the caller's name. Each has one of the callers of its kind.
sub places {
    my ($order, $call, $tasks) = @_;
    my $from = $call->{from};
    return if $from->{address} && $from->{address} ne $order->{self};
    my %places = $from->{urls} ? () : (node => []);
    for my $task (@$tasks{ $from->{urls} ? @{ $call->{callers} } : keys %$tasks }) {
        $places{ 'bridge-' . s/(\.\d+){2}$//r } = ['nsenter', "--net=/proc/$task->{networks}{$_}/ns/net"] for keys %{ $task->{networks} };
        $places{host} = ['sh', '-c', 'echo $$ >"$0/cgroup.procs" && exec "$@"', $_] for keys %{ $task->{groups} };
        $places{unmatched} = [] if @{ $task->{shared} } && !Tasks::matches_groups() && $from->{urls};
    }
    return %places;
}

sub probe {
    my ($order, @words) = @_;
    my $tasks = Tasks::all();
    resolve($order, $tasks, { ask($order) });
    my @running;
    for my $call (@{ $order->{calls} }, { from => {}, instances => $order->{peers} // [] }) {
        my %places = places($order, $call, $tasks);
        for my $place (keys %places) {
            for my $instance (@{ $call->{instances} }) {
                next if $place eq 'node' && $order->{sparesChecks} && $instance =~ /^\Q$order->{self}:/;
                open my $output, '-|', @{ $places{$place} }, $^X, "$Bin/call.pl", $Rules::PROBE, $Rules::CONTROL, @words, $instance or die "call.pl: $!\n";
                push @running, [$place, $output];
            }
        }
    }
    for my $one (@running) { print "$one->[0] $_" for readline $one->[1] }
}

sub follow {
    open my $alone, '>', "$Bin/follower" or die "follower: $!\n";
    flock $alone, LOCK_EX;
    # The first round loads the rules in any case, since the machine may have been off.
    for (my ($is_first, $goes_on) = (1, 1); $goes_on; $is_first = 0) {
        my %answers = ask(values %{ $state->{orders} // {} });
        eval {
            locked(sub {
                converge(\%answers, $is_first);
                $goes_on = %{ $state->{orders} } || $state->{hasProxies} or system 'rm', '-rf', $SERVICE;
            });
        };
        select undef, undef, undef, !$goes_on ? 0 : %{ $state->{orders} } ? 0.5 : 1;
    }
}

my ($command, @words) = @ARGV;
if ($command eq 'apply') {
    my $order = decode_json($words[1]);
    my %answers = ask($order);
    locked(sub {
        $state->{orders}{ $words[0] } = $order;
        enforce(\%answers);
        # The supervisor starts it after a reboot, but would take seconds to see it now. Its first round can wait like the others.
        mkdir $SERVICE or return;
        Tasks::put("$SERVICE/run", "#!/bin/sh\nexec perl $Bin/main.pl follow 2>/dev/null\n") and chmod 0755, "$SERVICE/run";
        system "setsid --fork sh -c 'sleep 0.5; exec $SERVICE/run' </dev/null >/dev/null 2>&1";
    });
} elsif ($command eq 'remove') {
    locked(sub {
        print `nft list counter $Rules::TABLE $words[0] 2>&1` =~ /packets (\d+)/ ? "$1\n" : '';
        delete $state->{orders}{ $words[0] };
        enforce({});
    });
} elsif ($command eq 'keep') {
    my %kept = map { $_ => 1 } @words;
    locked(sub {
        delete $state->{orders}{$_} and print "$_\n" for grep { !$kept{$_} } keys %{ $state->{orders} };
        enforce({});
    });
} elsif ($command eq 'calls') {
    my $calls = `nft -nn list set $Rules::TABLE calls`;
    printf "%07x %s:%d\n", hex($1) - 16, $2, $3 while $calls =~ /(0x\w+) \. (\S+) \. (\d+)/g;
} elsif ($command eq 'probe') {
    probe(decode_json(shift @words), @words);
} else {
    follow();
}

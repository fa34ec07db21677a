# Keeps this client's packet filter and Toxiproxy as the orders of the host say, while instances come and go.
#
#   apply ID ORDER       puts an order, in JSON, in place
#   remove ID            ends it, and prints how many packets of callers it has met
#   keep ID…             ends all others, and prints their ids
#   probe ORDER WORD…    runs call.pl with these words where the order's callers are, and prints each line after the caller
#   check ID             prints why an order has not kept up with the tasks; nothing if it has
#   calls                prints "MARK ADDRESS:PORT" for each call that an order has watched
#   follow               repeats the work until no order and no proxy is left
use strict;
use warnings;
use Fcntl ':flock';
use JSON::PP;
# The modules FindBin and lib would take a third of this script's time to start.
my $Bin;
BEGIN { unshift @INC, $Bin = __FILE__ =~ s{/[^/]*$}{}r }
use Orders;
use Rules;
use Tasks;

my $SERVICE = '/etc/service/task-traffic';
my $RETRIES = '/proc/sys/net/ipv4/tcp_syn_retries';
my $JSON = JSON::PP->new->canonical;
my $state;

sub now { return time }
sub saved_state { return decode_json(Tasks::content("$Bin/state") || '{"orders": {}}') }

sub locked {
    open my $lock, '>', "$Bin/lock" or die "lock: $!\n";
    flock $lock, LOCK_EX;
    $state = saved_state();
    my $error = eval { shift->(); 1 } ? '' : $@;
    Tasks::put("$Bin/state.new", $JSON->encode($state)) and rename "$Bin/state.new", "$Bin/state" or $error ||= "state: $!\n";
    die $error if $error;
}

# The text at each address of the node's agents; empty if there is no answer.
sub fetch {
    my $seconds = shift;
    open my $curl, '-|', qw(curl -sfg --max-time), $seconds,
        qw(--cacert /etc/nonet/tls/ca.pem --cert /etc/nonet/tls/node.pem --key /etc/nonet/tls/node-key.pem),
        '--write-out', "\036", (-e "$Bin/token" ? ('--header', "\@$Bin/token") : ()), @_ or die "curl: $!\n";
    return split /\036/, do { local $/; <$curl> }, -1;
}

# The allocations and instances that the node's agents list at each address of these orders, if they answer.
sub ask {
    my @urls = Orders::urls(@_) or return;
    # A second for each, and more on a slow host.
    my @texts = fetch(int(($_[0]{patience} // 10) / 10), @urls);
    return map { $_ => scalar Orders::listed(shift @texts) } @urls;
}

sub load {
    local $SIG{PIPE} = 'IGNORE';
    open my $nft, '|-', "exec nft -f - 2>$Bin/refusal" or die "nft: $!\n";
    print $nft @_;
    close $nft or die 'nft refuses the rules: ' . Tasks::content("$Bin/refusal") . "\n";
}

sub toxiproxy {
    my ($method, $path, $body) = @_;
    require HTTP::Tiny;
    # The packet filter lets only this group call it; see Links.
    local $) = 8474;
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
    # A cut goes by the addresses of nodes alone.
    my $tasks = (grep { $_->{action} ne 'cut' } values %$orders) ? Tasks::all() : {};
    $tasks->{$_}{older} = $state->{older}{$_} //= [Tasks::older_connections(@{ $tasks->{$_}{shared} })] for keys %$tasks;
    delete $state->{older} unless %$orders;
    Orders::resolve($_, $tasks, $answers, now()) for values %$orders;
    my $proxies = converge_proxies();
    my $rules = %$orders ? Rules::table($orders, $tasks, $proxies) : "table $Rules::TABLE\ndelete table $Rules::TABLE\n";
    # A task that restarts gets a new group of the old name.
    $rules .= '# ' . join(' ', sort map { (stat)[1] // () } map { keys %{ $_->{groups} } } values %$tasks) . "\n";
    if ($is_forced || $rules ne ($state->{rules} // '')) {
        load($rules);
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
    Orders::resolve($order, $tasks, { ask($order) }, now());
    my @running;
    for my $call (@{ $order->{calls} }, { from => {}, instances => $order->{peers} // [] }) {
        my %places = places($order, $call, $tasks);
        for my $place (keys %places) {
            for my $instance (@{ $call->{instances} }) {
                next if $place eq 'node' && $order->{sparesChecks} && $instance =~ /^(\Q$order->{self}\E|\Q$Rules::LOOPBACK\E):/;
                next if $place =~ /^bridge/ && $instance =~ /^\Q$Rules::LOOPBACK:/;
                open my $output, '-|', @{ $places{$place} }, $^X, "$Bin/call.pl", $Rules::PROBE, $Rules::CONTROL, @words, $instance or die "call.pl: $!\n";
                push @running, [$place, $output];
            }
        }
    }
    for my $one (@running) { print "$one->[0] $_" for readline $one->[1] }
}

# One round of the follower. Its errors go into the orders, where "check" finds them. Returns whether work is left.
sub round {
    my ($is_first) = @_;
    my %answers;
    my $error = eval { %answers = ask(values %{ saved_state()->{orders} }); 1 } ? '' : $@;
    my $goes_on;
    locked(sub {
        my ($rules, $boot) = ($state->{rules} // '', Tasks::boot());
        eval { converge(\%answers, $is_first); 1 } or $error = $@;
        for my $order (values %{ $state->{orders} }) {
            # No calls were missed while the machine was off.
            @$order{qw(boot followed)} = ($boot, now()) if ($order->{boot} // '') ne $boot;
            Orders::note_round($order, now(), error => $error =~ s/\n.*//sr, answers => \%answers, changed => $rules ne ($state->{rules} // ''));
        }
        $goes_on = $error || %{ $state->{orders} } || $state->{hasProxies} or remove_follower();
    });
    return $goes_on;
}

sub follow {
    open my $alone, '>', "$Bin/follower" or die "follower: $!\n";
    flock $alone, LOCK_EX;
    # The first round loads the rules in any case, since the machine may have been off. If a round dies, the supervisor starts again.
    for (my $is_first = 1; round($is_first); $is_first = 0) {
        select undef, undef, undef, %{ $state->{orders} } ? 0.5 : 1;
    }
}

# The supervisor starts it after a reboot, but would take seconds to see it now. Its first round can wait like the others.
sub start_follower {
    mkdir $SERVICE or return;
    Tasks::put("$SERVICE/run", "#!/bin/sh\nexec perl $Bin/main.pl follow\n") and chmod 0755, "$SERVICE/run";
    system "setsid --fork sh -c 'sleep 0.5; exec $SERVICE/run' </dev/null >/dev/null 2>&1";
}

sub remove_follower { system 'rm', '-rf', $SERVICE }

sub main {
    my ($command, @words) = @_;
    if ($command eq 'apply') {
        my $order = decode_json($words[1]);
        my %answers = ask($order);
        locked(sub {
            $state->{orders}{ $words[0] } = { %$order, boot => Tasks::boot(), followed => now() };
            enforce(\%answers);
            start_follower();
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
    } elsif ($command eq 'check') {
        # Without the lock, which a follower that hangs would hold.
        my $order = saved_state()->{orders}{ $words[0] };
        print "$_\n" for $order ? $order->{missed} // Orders::behind($order, now()) // () : 'it no longer has the order';
    } elsif ($command eq 'calls') {
        my $calls = `nft -nn list set $Rules::TABLE calls`;
        printf "%07x %s:%d\n", hex($1) - 16, $2, $3 while $calls =~ /(0x\w+) \. (\S+) \. (\d+)/g;
    } elsif ($command eq 'probe') {
        probe(decode_json(shift @words), @words);
    } elsif ($command eq 'follow') {
        follow();
    } else {
        die "There is no command $command\n";
    }
}

# Tests load this file, and replace the functions that touch the machine.
main(@ARGV) unless caller;
1;

# Connects the host to any address of the cluster's network: perl relay.pl ADDRESS:PORT <FILE
#
# Any user of the host reaches its port. So a client begins with the secret that is the first line of its input, and a space.
#
# Then it sends the line "ADDRESS PORT LINGER", and gets "." at once. Then it gets "+" if it is connected, "r" if the connection was
# refused, or "t" if nobody answered within 1.5 s, in which Linux has asked twice. After the client's last byte, the other side may go on
# until it has been silent for LINGER seconds.
#
# For the line "work", a child uses 20 ms of a processor's time, and puts a byte on the disk. It answers "NEEDED TAKEN TO_SAVE" in
# milliseconds, which tells how busy the machine is.
#
# One process serves all connections and never waits for one, so only the limit of open files bounds their number.
use strict;
use warnings;
use IO::Socket::INET;
use Socket qw(IPPROTO_TCP SO_ERROR TCP_NODELAY inet_aton pack_sockaddr_in);
use POSIX '_exit';
use Time::HiRes qw(CLOCK_MONOTONIC CLOCK_PROCESS_CPUTIME_ID clock_gettime time);

my ($address) = @ARGV;
my ($secret) = <STDIN> =~ /(\S+)/ or die "Expected a secret\n";
$SIG{PIPE} = $SIG{CHLD} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalAddr => $address, Listen => 4096, ReuseAddr => 1, Blocking => 0)
    or die "Cannot listen on $address: $!\n";

# Each has the sockets "client" and "service", the bytes that wait for them, and perhaps a deadline. Its state is "line", "connecting",
# "open", "lingering" once the client has sent all, or "ending" once nothing more will come for it.
my @links;
my ($readable, $writable);

while (1) {
    ($readable, $writable) = ('', '');
    vec($readable, fileno $server, 1) = 1;
    watch($_) for @links;
    next if select($readable, $writable, undef, grep({ $_->{deadline} } @links) ? 0.02 : undef) < 0;
    @links = grep { serve($_) } @links;
    take_clients() if vec $readable, fileno $server, 1;
}

sub take_clients {
    while (my $client = $server->accept) {
        prepare($client);
        push @links, {client => $client, state => 'line', to_client => '', to_service => '', deadline => time + 10};
    }
    # Without a free file, select would report the waiting client again at once.
    select undef, undef, undef, 0.01 if $!{EMFILE};
}

sub prepare {
    $_[0]->blocking(0);
    setsockopt $_[0], IPPROTO_TCP, TCP_NODELAY, 1;
}

# Reads from one side only when the other has taken all, so that a slow reader holds up nobody else.
sub watch {
    my ($link) = @_;
    my $state = $link->{state};
    vec($readable, fileno $link->{client}, 1) = 1 if $state eq 'line' || ($state eq 'open' && $link->{to_service} eq '');
    vec($writable, fileno $link->{client}, 1) = 1 if $link->{to_client} ne '';
    return if $state eq 'line' || $state eq 'ending';
    vec($readable, fileno $link->{service}, 1) = 1 if $state ne 'connecting' && $link->{to_client} eq '';
    vec($writable, fileno $link->{service}, 1) = 1 if $state eq 'connecting' || $link->{to_service} ne '';
}

# Returns whether the link goes on.
sub serve {
    my ($link) = @_;
    my $is_late = $link->{deadline} && time > $link->{deadline};
    if ($link->{state} eq 'line') {
        return !$is_late if !vec $readable, fileno $link->{client}, 1;
        receive($link->{client}, \$link->{to_service}) && length $link->{to_service} < 100 or return 0;
        return 1 if $link->{to_service} !~ /\n/;
        $link->{to_service} =~ s/^\Q$secret\E // or return 0;
        return work($link->{client}) if $link->{to_service} eq "work\n";
        call($link) or return 0;
    } elsif ($link->{state} eq 'connecting') {
        if (vec $writable, fileno $link->{service}, 1) {
            local $! = $link->{service}->sockopt(SO_ERROR);
            answer($link, !$! ? '+' : $!{ECONNREFUSED} ? 'r' : 't');
        } elsif ($is_late) {
            answer($link, 't');
        }
    } elsif ($link->{state} ne 'ending') {
        carry($link, $is_late);
    }
    return transmit($link->{client}, \$link->{to_client}) && ($link->{state} ne 'ending' || $link->{to_client} ne '');
}

# Returns false if the relay cannot even try, which the client must not take for an answer of the service.
sub call {
    my ($link) = @_;
    my ($host, $port, $linger) = $link->{to_service} =~ /^([0-9.]+) (\d+) (\d+)\n/;
    @$link{qw(to_client to_service linger state deadline)} = ('.', '', $linger, 'connecting', time + 1.5);
    my $target = defined $host && inet_aton($host) or return answer($link, 'r');
    $link->{service} = IO::Socket::INET->new(Proto => 'tcp') or return 0;
    prepare($link->{service});
    return 1 if connect($link->{service}, pack_sockaddr_in($port, $target)) || $!{EINPROGRESS};
    return !$!{EADDRNOTAVAIL} && answer($link, $!{ECONNREFUSED} ? 'r' : 't');
}

# Returns false, since the child has the connection from now on.
sub work {
    my ($client) = @_;
    my $begin = clock_gettime(CLOCK_MONOTONIC);
    return 0 if fork // 1;
    # Else the other connections would not end before this process does.
    close $_ for $server, grep { $_ && $_ != $client } map { @$_{qw(client service)} } @links;
    my $needed;
    1 while ($needed = clock_gettime(CLOCK_PROCESS_CPUTIME_ID)) < 0.02;
    my $done = clock_gettime(CLOCK_MONOTONIC);
    if (open my $file, '+>', undef) {
        syswrite($file, '.') && $file->sync;
    }
    syswrite $client, sprintf "%d %d %d\n", map { 1000 * $_ } $needed, $done - $begin, clock_gettime(CLOCK_MONOTONIC) - $done;
    _exit(0);
}

sub answer {
    my ($link, $byte) = @_;
    $link->{to_client} .= $byte;
    @$link{qw(state deadline)} = ($byte eq '+' ? 'open' : 'ending', 0);
    return 1;
}

sub carry {
    my ($link, $is_late) = @_;
    if (vec($readable, fileno $link->{client}, 1) && !receive($link->{client}, \$link->{to_service})) {
        $link->{service}->shutdown(1);
        @$link{qw(state deadline)} = ($link->{linger} ? 'lingering' : 'ending', time + $link->{linger});
    }
    # A service that takes no more may still have answered.
    transmit($link->{service}, \$link->{to_service}) or $link->{to_service} = '';
    if (vec $readable, fileno $link->{service}, 1) {
        receive($link->{service}, \$link->{to_client}) or $link->{state} = 'ending';
        $link->{deadline} &&= time + $link->{linger};
    } elsif ($is_late && $link->{to_client} eq '') {
        $link->{state} = 'ending';
    }
}

# Both return false if the connection has ended.
sub receive {
    my ($socket, $bytes) = @_;
    my $count = sysread $socket, $$bytes, 65536, length $$bytes;
    return $count // $!{EAGAIN};
}

sub transmit {
    my ($socket, $bytes) = @_;
    return 1 if $$bytes eq '';
    my $count = syswrite($socket, $$bytes) // return $!{EAGAIN};
    substr $$bytes, 0, $count, '';
    return 1;
}

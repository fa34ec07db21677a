# Accepts TCP connections on a port, and carries them over standard input and output: perl gateway.pl ADDRESS PORT
#
# It opens no connection itself, and ends with its input. GatewayTunnel.java describes the frames.
use strict;
use warnings;
use IO::Socket::INET;
use Socket qw(IPPROTO_TCP SOL_SOCKET SOMAXCONN SO_LINGER TCP_NODELAY);

my ($HEADER, $PIECE, $WINDOW, $HEARTBEAT) = (9, 32 << 10, 1 << 20, 20);
my ($incoming, $outgoing, $last_number, $last_sent) = ('', '', 0, time);
my ($port, $server, $has_listened, %streams) = $ARGV[1];
$SIG{PIPE} = 'IGNORE';
STDOUT->blocking(0);
serve() while 1;

# A stream "reads" its socket while it has "credit", and "writes" its "input" to it. It is over when it does neither.
sub serve {
    my ($readable, $writable) = ('', '');
    my @streams = values %streams;
    vec($readable, fileno $_, 1) = 1 for \*STDIN, $server // (), map { $_->{reads} && $_->{credit} > 0 ? $_->{socket} : () } @streams;
    vec($writable, fileno $_, 1) = 1
        for length $outgoing ? \*STDOUT : (), map { $_->{writes} && (length $_->{input} || $_->{ended}) ? $_->{socket} : () } @streams;
    return if select($readable, $writable, undef, $HEARTBEAT) < 0;
    for my $stream (@streams) {
        feed($stream) if vec $writable, fileno $stream->{socket}, 1;
        drain($stream) if $stream->{reads} && vec $readable, fileno $stream->{socket}, 1;
        delete $streams{ $stream->{number} } unless $stream->{reads} || $stream->{writes};
    }
    admit() if $server && vec $readable, fileno $server, 1;
    receive() if vec $readable, fileno STDIN, 1;
    transmit('H', 0) if $has_listened && time - $last_sent >= $HEARTBEAT;
    substr $outgoing, 0, syswrite(STDOUT, $outgoing) // ($!{EAGAIN} ? 0 : exit), '' if length $outgoing;
}

sub transmit {
    my ($type, $number, $bytes) = @_;
    $outgoing .= pack 'a N N/a', $type, $number, $bytes // '';
    $last_sent = time;
}

sub admit {
    while (my $socket = $server->accept) {
        $socket->blocking(0);
        setsockopt $socket, IPPROTO_TCP, TCP_NODELAY, 1;
        my $number = $last_number = $last_number % 0x7fffffff + 1;
        $streams{$number} = { number => $number, socket => $socket, reads => 1, writes => 1, input => '', credit => $WINDOW, taken => 0 };
        transmit('O', $number);
    }
}

sub receive {
    sysread STDIN, $incoming, 8 * $PIECE, length $incoming or exit;
    while (length $incoming >= $HEADER) {
        my ($type, $number, $length) = unpack 'a N N', $incoming;
        last if length $incoming < $HEADER + $length;
        handle($type, $number, substr substr($incoming, 0, $HEADER + $length, ''), $HEADER);
    }
}

sub handle {
    my ($type, $number, $bytes) = @_;
    if ($type eq 'H') {
        # Not before now: output is lost until Nonet has attached to the container.
        $server //= IO::Socket::INET->new(LocalAddr => $ARGV[0], LocalPort => $port, Listen => SOMAXCONN, ReuseAddr => 1)
            // die "port $port: $!\n";
        $server->blocking(0);
        $has_listened = 1;
        return transmit('H', $port = $server->sockport);
    }
    return undef $server if $type eq 'U';
    my $stream = $streams{$number} or return;
    $stream->{input} .= $bytes if $type eq 'D';
    $stream->{credit} += unpack 'N', $bytes if $type eq 'C';
    $stream->{ended} = 1 if $type eq 'E';
    # A reset does not wait for a caller that has stopped reading.
    if ($type eq 'R') {
        syswrite $stream->{socket}, $stream->{input} if length $stream->{input};
        abort($stream);
    }
}

sub abort {
    my ($stream) = @_;
    setsockopt $stream->{socket}, SOL_SOCKET, SO_LINGER, pack 'ii', 1, 0;
    @$stream{qw(reads writes)} = (0, 0);
    delete $streams{ $stream->{number} };
}

sub fail {
    my ($stream) = @_;
    return if $!{EAGAIN};
    transmit('R', $stream->{number});
    abort($stream);
}

sub feed {
    my ($stream) = @_;
    if ($stream->{input} eq '') {
        $stream->{writes} = 0;
        return shutdown $stream->{socket}, 1;
    }
    my $count = syswrite($stream->{socket}, $stream->{input}) // return fail($stream);
    substr $stream->{input}, 0, $count, '';
    return if ($stream->{taken} += $count) < 2 * $PIECE;
    transmit('C', $stream->{number}, pack 'N', $stream->{taken});
    $stream->{taken} = 0;
}

sub drain {
    my ($stream) = @_;
    my $bytes;
    my $count = sysread($stream->{socket}, $bytes, $PIECE) // return fail($stream);
    transmit($count ? 'D' : 'E', $stream->{number}, $bytes);
    $stream->{credit} -= $count;
    $stream->{reads} = $count > 0;
}

# Runs commands and carries TCP connections for Nonet, over standard input and output. Frame.java describes the frames.
#
#   perl streams.pl once                  serves its input, and ends with it
#   perl streams.pl new ID 0              starts a server that outlives the session, and connects to it
#   perl streams.pl resume ID RECEIVED    connects to that server again
#
# A session begins with the number of frames that the server has received, or -1 if it is gone. Then the server sends its own frames
# again, from number RECEIVED on.
#
# It uses only the modules of perl-base, since it runs on a droplet before any package is installed. IO::Socket would double its start.
use strict;
use warnings;
use Fcntl qw(F_SETFL O_NONBLOCK);
use POSIX qw(WNOHANG _exit setsid);
use Socket qw(:DEFAULT IPPROTO_TCP TCP_NODELAY);

my ($mode, $id, $known) = @ARGV;
my ($HEADER, $PIECE, $WINDOW, $WAIT_FOR_RESUME) = (13, 32 << 10, 2 << 20, 90);
my ($folder, $server, $from_nonet, $to_nonet, %streams, @unconfirmed);
my ($incoming, $outgoing, $received, $confirmed, $accepted) = ('', '', 0, 0, 0);
$0 = 'nonet-streams';

if ($mode eq 'once') {
    open $from_nonet, '<&', \*STDIN and open $to_nonet, '>&', \*STDOUT or die "$!\n";
    prepare(\*STDOUT);
    nonblocking($to_nonet);
    $outgoing = pack 'N', 0;
    flush();
    serve() while $from_nonet;
    exit;
}
$folder = "/tmp/nonet-ssh-$id";
start() if $mode eq 'new';
attach();

sub prepare {
    open STDIN, '<', '/dev/null';
    open $_, '>', '/dev/null' for @_;
    $SIG{PIPE} = $SIG{CHLD} = 'IGNORE';
    $SIG{TERM} = \&finish;
}

sub nonblocking { fcntl $_, F_SETFL, O_NONBLOCK for @_ }

sub start {
    mkdir $folder, 0700 or die "$folder: $!\n";
    socket $server, AF_UNIX, SOCK_STREAM, 0 and bind $server, pack_sockaddr_un("$folder/socket") and listen $server, 5 or die "$folder: $!\n";
    return close $server if fork // die "fork: $!\n";
    setsid;
    prepare(\*STDOUT, \*STDERR);
    for (my $last = time; time - $last < $WAIT_FOR_RESUME; serve()) {
        $last = time if $from_nonet;
    }
    finish();
}

sub finish {
    unlink "$folder/socket" and rmdir $folder if $folder;
    _exit(0);
}

sub attach {
    socket(my $socket, AF_UNIX, SOCK_STREAM, 0) or die "$!\n";
    connect $socket, pack_sockaddr_un("$folder/socket") or return print pack 'l>', -1;
    syswrite $socket, pack 'N', $known;
    my ($from, $to) = (fork // die "fork: $!\n") ? ($socket, \*STDOUT) : (\*STDIN, $socket);
    select $to;
    $| = 1;
    while (sysread $from, my $bytes, 2 * $PIECE) {
        print $bytes or last;
    }
    shutdown $socket, 1;
}

# A stream reads "from" one handle while it has "credit", and writes its "input" "to" another. It ends when it has neither.
sub serve {
    my ($readable, $writable) = ('', '');
    my @streams = values %streams;
    vec($readable, fileno $_, 1) = 1 for grep { $_ } $server, $from_nonet, map { $_->{credit} > 0 && !$_->{connects} && $_->{from} } @streams;
    vec($writable, fileno $_, 1) = 1
        for grep { $_ } length $outgoing && $to_nonet, map { (length $_->{input} || $_->{ended} || $_->{connects}) && $_->{to} } @streams;
    return if select($readable, $writable, undef, 10) <= 0;
    for my $stream (@streams) {
        $stream->{connects} ? connected($stream) : feed($stream) if $stream->{to} && vec $writable, fileno $stream->{to}, 1;
        $stream->{listens} ? admit($stream) : drain($stream) if $stream->{from} && vec $readable, fileno $stream->{from}, 1;
        fail($stream, '') if $stream->{is_deaf} && !$stream->{from};
        delete $streams{ $stream->{id} } if !$stream->{to} && !$stream->{from};
    }
    @streams = ();
    receive() if $from_nonet && vec $readable, fileno $from_nonet, 1;
    resume() if $server && vec $readable, fileno $server, 1;
    flush();
}

sub flush {
    substr $outgoing, 0, syswrite($to_nonet, $outgoing) // 0, '' if $to_nonet && length $outgoing;
}

sub resume {
    accept(my $next, $server) or return;
    sysread $next, my $count, 4 or return;
    # An attempt that Nonet has given up may arrive after a later one.
    return if unpack('N', $count) < $confirmed;
    confirm(unpack 'N', $count);
    nonblocking($next);
    ($from_nonet, $to_nonet, $incoming, $outgoing) = ($next, $next, '', join '', pack('N', $received), @unconfirmed);
}

sub confirm {
    my ($count) = @_;
    return if $count <= $confirmed;
    splice @unconfirmed, 0, $count - $confirmed;
    $confirmed = $count;
}

sub transmit {
    my ($type, $number, $bytes) = @_;
    push @unconfirmed, pack 'a N N N/a', $type, $number, $received, $bytes // '';
    $outgoing .= $unconfirmed[-1];
}

sub receive {
    sysread($from_nonet, $incoming, 8 * $PIECE, length $incoming) // $! == POSIX::EAGAIN or return ($from_nonet, $to_nonet) = ();
    while (length $incoming >= $HEADER) {
        my ($type, $number, $count, $length) = unpack 'a N N N', $incoming;
        last if length $incoming < $HEADER + $length;
        $received++;
        confirm($count);
        handle($type, $number, substr substr($incoming, 0, $HEADER + $length, ''), $HEADER);
    }
}

sub handle {
    my ($type, $number, $bytes) = @_;
    return finish() if $type eq 'B';
    return transmit($number ? 'O' : 'P', $number) if $type eq 'P';
    return call($number, split / /, $bytes) if $type eq 'T';
    return offer($number, split / /, $bytes) if $type eq 'L';
    return spawn($number, unpack '(N/a)*', $bytes) if $type eq 'X';
    my $stream = $streams{$number} or return;
    $stream->{input} .= $bytes if $type eq 'D';
    $stream->{credit} += unpack 'N', $bytes if $type eq 'C';
    $stream->{ended} = 1 if $type eq 'E' || $type eq 'Z';
    delete $stream->{from} if $type eq 'Z';
    delete $streams{$number} if !$stream->{to} && !$stream->{from};
    return if $type ne 'Q';
    # A reset does not wait for a peer that has stopped reading.
    syswrite $stream->{to}, $stream->{input} if $stream->{to} && length $stream->{input};
    abort($stream);
}

sub add {
    my ($number, %parts) = @_;
    nonblocking(grep { $_ } @parts{qw(from to)});
    return $streams{$number} = { id => $number, input => '', credit => $WINDOW, taken => 0, %parts };
}

sub add_socket {
    my ($number, $socket, %more) = @_;
    setsockopt $socket, IPPROTO_TCP, TCP_NODELAY, 1;
    return add($number, from => $socket, to => $socket, %more);
}

sub abort {
    my ($stream) = @_;
    setsockopt $_, SOL_SOCKET, SO_LINGER, pack 'ii', 1, 0 for grep { $_ } delete @$stream{qw(from to)};
    delete $stream->{is_deaf};
    delete $streams{ $stream->{id} };
}

sub fail {
    my ($stream, $why) = @_;
    transmit('Q', $stream->{id}, $why);
    abort($stream);
}

# Input that nobody takes is dropped, and the reset waits: the other side may still have answered.
sub feed {
    my ($stream) = @_;
    return shutdown delete $stream->{to}, 1 if $stream->{input} eq '';
    my $count = syswrite $stream->{to}, $stream->{input};
    $stream->{is_deaf} = 1 if !defined $count && $! != POSIX::EAGAIN;
    $count //= $stream->{is_deaf} ? length $stream->{input} : 0;
    substr $stream->{input}, 0, $count, '';
    return if ($stream->{taken} += $count) < 2 * $PIECE;
    transmit('C', $stream->{id}, pack 'N', $stream->{taken});
    $stream->{taken} = 0;
}

sub drain {
    my ($stream) = @_;
    my $count = sysread($stream->{from}, my $bytes, $PIECE);
    return $! == POSIX::EAGAIN || fail($stream, '') if !defined $count;
    transmit($count ? 'D' : 'E', $stream->{id}, $bytes);
    $count ? ($stream->{credit} -= $count) : delete $stream->{from};
}

sub call {
    my ($number, $host, $port) = @_;
    socket(my $socket, AF_INET, SOCK_STREAM, 0) or return transmit('Q', $number, "$!");
    # A machine that has restarted resets the connection at the next probe. One without power leaves it silent, for ten minutes.
    setsockopt $socket, SOL_SOCKET, SO_KEEPALIVE, 1;
    if ($^O eq 'linux') {
        setsockopt $socket, IPPROTO_TCP, $_->[0], $_->[1] for [Socket::TCP_KEEPIDLE, 5], [Socket::TCP_KEEPINTVL, 5], [Socket::TCP_KEEPCNT, 127];
    }
    my $stream = add_socket($number, $socket, connects => 1);
    transmit('C', $number, pack 'N', 0);
    connect $socket, pack_sockaddr_in($port, inet_aton($host)) or $! == POSIX::EINPROGRESS or refuse($stream, $! + 0);
}

sub connected {
    my ($stream) = @_;
    my $error = unpack 'i', getsockopt $stream->{to}, SOL_SOCKET, SO_ERROR;
    delete $stream->{connects};
    # A peer may accept, answer and reset before this looks.
    return refuse($stream, $error) if $error && $error != POSIX::ECONNRESET && $error != POSIX::EPIPE;
    transmit('O', $stream->{id});
    $stream->{is_deaf} = $error;
}

sub refuse {
    my ($stream, $error) = @_;
    local $! = $error;
    fail($stream, $! == POSIX::ECONNREFUSED ? 'refused' : $! == POSIX::EADDRNOTAVAIL ? "$!" : 'unanswered');
}

sub offer {
    my ($number, $address, $port) = @_;
    my $socket;
    socket $socket, AF_INET, SOCK_STREAM, 0 and setsockopt $socket, SOL_SOCKET, SO_REUSEADDR, 1
        and bind $socket, pack_sockaddr_in($port, inet_aton($address)) and listen $socket, SOMAXCONN
        or return transmit('Q', $number, "port $port: $!");
    add($number, from => $socket, listens => 1);
    transmit('O', $number);
}

# The numbers of these streams have the highest bit, and those of Nonet do not.
sub admit {
    my ($listener) = @_;
    while (accept(my $socket, $listener->{from})) {
        my $number = 0x80000000 + ++$accepted % 0x80000000;
        add_socket($number, $socket);
        transmit('A', $number, pack 'N', $listener->{id});
    }
    # Without a free file, select would report the waiting caller again at once.
    select undef, undef, undef, 0.01 if $! == POSIX::EMFILE;
}

sub spawn {
    my ($number, @command) = @_;
    my ($input, $to, $from, $result, $child);
    pipe $input, $to and pipe $from, $result and defined($child = fork) or return transmit('Q', $number, "$!");
    return add($number, from => $from, to => $to) if $child;
    # Else the other streams would not end before this process does.
    close $_ for grep { $_ } $server, $from_nonet, $to_nonet, $from, $to, map { @$_{qw(from to)} } values %streams;
    print $result run($input, @command);
    close $result;
    _exit(0);
}

# Returns the exit code and both outputs. Daemons that the command has started may keep these open, so it does not wait for their end.
sub run {
    my ($input, @command) = @_;
    $SIG{PIPE} = $SIG{CHLD} = $SIG{TERM} = 'DEFAULT';
    pipe my $out, my $to_out and pipe my $err, my $to_err or _exit(1);
    my $child = fork // _exit(1);
    if (!$child) {
        setsid;
        open STDIN, '<&', $input;
        open STDOUT, '>&', $to_out;
        open STDERR, '>&', $to_err;
        no warnings 'exec';
        exec { $command[0] } @command;
        my $code = $! == POSIX::ENOENT ? 127 : 126;
        syswrite STDERR, "$command[0]: $!\n";
        _exit($code);
    }
    close $_ for $input, $to_out, $to_err;
    my @open = ($out, $err);
    my ($has_ended, %text) = (0, $out => '', $err => '');
    until ($has_ended) {
        $has_ended = waitpid $child, @open ? WNOHANG : 0;
        my $readable = '';
        vec($readable, fileno $_, 1) = 1 for @open;
        next if select($readable, undef, undef, $has_ended ? 0 : 0.05) <= 0;
        @open = grep { !vec($readable, fileno $_, 1) || sysread $_, $text{$_}, 1 << 20, length $text{$_} } @open;
    }
    return pack 'N N/a N/a', $? & 127 ? 128 + ($? & 127) : $? >> 8, @text{ $out, $err };
}

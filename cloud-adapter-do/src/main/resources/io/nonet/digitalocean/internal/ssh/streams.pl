# Keeps commands and TCP connections alive from one SSH session to the next: perl streams.pl ID new|resume RECEIVED
#
# "new" starts a server. Both words connect standard input and output to it. It first tells how many frames it has received, or -1 if it
# is gone, and then sends its own frames again from number RECEIVED on. Frame.java describes the frames.
#
# It uses only the modules of perl-base, since it runs before any package is installed.
use strict;
use warnings;
use IO::Select;
use IO::Socket::INET;
use IO::Socket::UNIX;
use POSIX qw(WNOHANG _exit setsid);
use Socket qw(IPPROTO_TCP TCP_NODELAY inet_aton pack_sockaddr_in);

my ($id, $mode, $known) = @ARGV;
my $folder = "/tmp/nonet-ssh-$id";
my ($HEADER, $PIECE, $WINDOW, $WAIT_FOR_RESUME) = (13, 32 << 10, 2 << 20, 90);
my ($server, $session, %streams, @unconfirmed);
my ($incoming, $outgoing, $received, $confirmed) = ('', '', 0, 0);
$0 = 'nonet-streams';

start() if $mode eq 'new';
attach();

sub start {
    mkdir $folder, 0700 or die "$folder: $!\n";
    $server = IO::Socket::UNIX->new(Local => "$folder/socket", Listen => 5) or die "$folder: $!\n";
    return close $server if fork // die "fork: $!\n";
    setsid;
    open STDIN, '<', '/dev/null';
    open $_, '>', '/dev/null' for \*STDOUT, \*STDERR;
    $SIG{PIPE} = $SIG{CHLD} = 'IGNORE';
    $SIG{TERM} = \&finish;
    for (my $last = time; time - $last < $WAIT_FOR_RESUME; serve()) {
        $last = time if $session;
    }
    finish();
}

sub finish {
    unlink "$folder/socket";
    rmdir $folder;
    _exit(0);
}

sub attach {
    my $socket = IO::Socket::UNIX->new(Peer => "$folder/socket") or return print pack 'l>', -1;
    syswrite $socket, pack 'N', $known;
    my ($from, $to) = (fork // die "fork: $!\n") ? ($socket, \*STDOUT) : (\*STDIN, $socket);
    $to->autoflush;
    while (sysread $from, my $bytes, 2 * $PIECE) {
        print $to $bytes or last;
    }
    shutdown $socket, 1;
}

# A stream reads "from" one handle while it has "credit", and writes its "input" "to" another. It ends when it has neither.
sub serve {
    my ($readable, $writable) = ('', '');
    my @streams = values %streams;
    vec($readable, fileno $_, 1) = 1 for grep { $_ } $server, $session, map { $_->{credit} > 0 && $_->{from} } @streams;
    vec($writable, fileno $_, 1) = 1
        for grep { $_ } length $outgoing && $session, map { (length $_->{input} || $_->{ended}) && $_->{to} } @streams;
    return if select($readable, $writable, undef, 10) <= 0;
    for my $stream (@streams) {
        feed($stream) if $stream->{to} && vec $writable, fileno $stream->{to}, 1;
        drain($stream) if $stream->{from} && vec $readable, fileno $stream->{from}, 1;
        delete $streams{$stream->{id}} if !$stream->{to} && !$stream->{from};
    }
    @streams = ();
    receive() if $session && vec $readable, fileno $session, 1;
    resume() if vec $readable, fileno $server, 1;
    substr $outgoing, 0, syswrite($session, $outgoing) // 0, '' if $session && length $outgoing;
}

sub resume {
    my $next = $server->accept or return;
    sysread $next, my $count, 4 or return;
    # An attempt that Nonet has given up may arrive after a later one.
    return if unpack('N', $count) < $confirmed;
    confirm(unpack 'N', $count);
    $next->blocking(0);
    ($session, $incoming, $outgoing) = ($next, '', join '', pack('N', $received), @unconfirmed);
}

sub confirm {
    my ($count) = @_;
    return if $count <= $confirmed;
    splice @unconfirmed, 0, $count - $confirmed;
    $confirmed = $count;
}

sub transmit {
    my ($type, $number, $bytes) = @_;
    push @unconfirmed, pack 'a N N N/a', $type, $number, $received, $bytes;
    $outgoing .= $unconfirmed[-1];
}

sub receive {
    sysread($session, $incoming, 8 * $PIECE, length $incoming) // $!{EAGAIN} or return undef $session;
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
    return transmit('P', 0, '') if $type eq 'P';
    if ($type eq 'T' || $type eq 'X') {
        my ($from, $to) = $type eq 'T' ? call(split / /, $bytes) : spawn($bytes);
        return transmit('E', $number, '') if !$from;
        return $streams{$number} = {id => $number, from => $from, to => $to, input => '', credit => $WINDOW, taken => 0};
    }
    my $stream = $streams{$number} or return;
    $stream->{input} .= $bytes if $type eq 'D';
    $stream->{credit} += unpack 'N', $bytes if $type eq 'C';
    $stream->{ended} = 1 if $type eq 'E';
    delete $streams{$number} if $type eq 'Q';
}

# Input that nobody takes is dropped: the other side may still have answered.
sub feed {
    my ($stream) = @_;
    return shutdown delete $stream->{to}, 1 if $stream->{input} eq '';
    my $count = syswrite($stream->{to}, $stream->{input}) // ($!{EAGAIN} ? 0 : length $stream->{input});
    substr $stream->{input}, 0, $count, '';
    return if ($stream->{taken} += $count) < 2 * $PIECE;
    transmit('C', $stream->{id}, pack 'N', $stream->{taken});
    $stream->{taken} = 0;
}

sub drain {
    my ($stream) = @_;
    my $count = sysread $stream->{from}, my $bytes, $PIECE;
    return if !defined $count && $!{EAGAIN};
    transmit($count ? 'D' : 'E', $stream->{id}, $count ? $bytes : '');
    $count ? ($stream->{credit} -= $count) : delete $stream->{from};
}

sub call {
    my ($host, $port) = @_;
    my $socket = IO::Socket::INET->new(Proto => 6) or return;
    $socket->blocking(0);
    setsockopt $socket, IPPROTO_TCP, TCP_NODELAY, 1;
    connect $socket, pack_sockaddr_in($port, inet_aton($host)) or $!{EINPROGRESS} or return;
    return ($socket, $socket);
}

sub spawn {
    my ($line) = @_;
    pipe(my $input, my $to) && pipe(my $from, my $result) or return;
    if (fork // return) {
        $_->blocking(0) for $from, $to;
        return ($from, $to);
    }
    # Else the other streams would not end before this process does.
    close $_ for grep { $_ } $server, $session, $from, $to, map { @$_{qw(from to)} } values %streams;
    print $result run($line, $input);
    close $result;
    _exit(0);
}

# Returns the exit code and both outputs. Daemons that the command has started may keep these open, so it does not wait for their end.
sub run {
    my ($line, $input) = @_;
    $SIG{PIPE} = $SIG{CHLD} = $SIG{TERM} = 'DEFAULT';
    pipe(my $out, my $to_out) && pipe(my $err, my $to_err) or _exit(1);
    my $child = fork // _exit(1);
    if (!$child) {
        setsid;
        open STDIN, '<&', $input;
        open STDOUT, '>&', $to_out;
        open STDERR, '>&', $to_err;
        exec 'sh', '-c', $line or _exit(127);
    }
    close $_ for $input, $to_out, $to_err;
    my ($open, %text) = (IO::Select->new($out, $err), $out => '', $err => '');
    my $has_ended;
    until ($has_ended) {
        $has_ended = waitpid $child, $open->count ? WNOHANG : 0;
        sysread $_, $text{$_}, 1 << 20, length $text{$_} or $open->remove($_) for $open->can_read($has_ended ? 0 : 0.05);
    }
    return pack 'l> N/a N/a', $? & 127 ? -1 : $? >> 8, @text{$out, $err};
}

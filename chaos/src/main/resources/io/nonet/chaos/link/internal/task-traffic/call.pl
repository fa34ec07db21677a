# call.pl PROBE CONTROL SECONDS TRIES BYTES LINGER ENDS ADDRESS:PORT: calls a port twice, with two values of DSCP. Prints for the
# control and then for the probe how the connection went (open, closed, refused or silent), and after how many ms.
#
# It connects up to TRIES times, until a connection is not made within SECONDS. With BYTES it sends so many line feeds, which most
# servers ignore, ends its side if ENDS is 1, and waits LINGER seconds for the other side's end.
use strict;
use Socket;
use Time::HiRes qw(time alarm);

my ($probe, $control, $seconds, $tries, $bytes, $linger, $ends, $target) = @ARGV;
my ($address, $port) = split /:/, $target;
$SIG{ALRM} = $SIG{PIPE} = sub { };

sub call {
    my ($dscp, $patience) = @_;
    socket my $socket, PF_INET, SOCK_STREAM, 0 or die "socket: $!\n";
    setsockopt $socket, Socket::IPPROTO_IP, Socket::IP_TOS, $dscp << 2;
    my $start = time;
    alarm $seconds;
    my $how = connect($socket, pack_sockaddr_in($port, inet_aton($address))) ? 'open' : $!{ECONNREFUSED} ? 'refused' : 'silent';
    if ($how eq 'open' && $bytes) {
        alarm $patience, 0.01;
        syswrite $socket, "\n" x $bytes;
        shutdown $socket, 1 if $ends;
        my $read;
        1 while ($read = sysread $socket, my $answer, 65536) && time - $start < $patience;
        $how = 'closed' unless $read || (!defined $read && $!{EINTR});
    }
    alarm 0;
    return sprintf '%s %d', $how, 1000 * (time - $start);
}

my $usual = call($control, $seconds);
my $result;
for (1 .. $tries) {
    $result = call($probe, $linger);
    last if $result !~ /^open/;
}
print "$target $usual $result\n";

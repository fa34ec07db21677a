# Puts a distance between port 22 and sshd: perl distance.pl SSHD_PORT ROUND_TRIP_MS MEAN_SESSION_SECONDS
#
# It cuts each session after a random time, with all that is under way, unless the mean is 0. Not every kernel has netem.
use strict;
use warnings;
use IO::Socket::INET;
use List::Util 'max';
use Socket qw(IPPROTO_TCP TCP_NODELAY);
use Time::HiRes qw(alarm sleep time);

my ($port, $round_trip, $mean) = @ARGV;
my $delay = $round_trip / 2000;
$SIG{CHLD} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 22, Listen => 64, ReuseAddr => 1) or die "Cannot listen: $!\n";
while (1) {
    my $client = $server->accept or next;
    next if fork // 1;
    # The handshake of TCP.
    sleep 2 * $delay;
    my $sshd = IO::Socket::INET->new("127.0.0.1:$port") or exit;
    setsockopt $_, IPPROTO_TCP, TCP_NODELAY, 1 for $client, $sshd;
    srand;
    setpgrp;
    $SIG{ALRM} = sub { kill 'KILL', 0 };
    my @direction = fork ? ($client, $sshd) : ($sshd, $client);
    alarm 0.001 - $mean * log(1 - rand) if $mean && $direction[0] == $client;
    carry(@direction);
    kill 'KILL', 0;
}

sub carry {
    my ($from, $to) = @_;
    my ($is_open, @under_way) = (1);
    while ($is_open || @under_way) {
        my $readable = '';
        vec($readable, fileno $from, 1) = $is_open ? 1 : 0;
        if (select($readable, undef, undef, @under_way ? max(0, $under_way[0][0] - time) : undef) > 0) {
            $is_open = sysread $from, my $bytes, 1 << 18;
            push @under_way, [time + $delay, $bytes] if $is_open;
        }
        print $to shift(@under_way)->[1] while @under_way && $under_way[0][0] <= time;
    }
}

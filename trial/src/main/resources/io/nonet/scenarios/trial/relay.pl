# Connects the host to any address of the cluster's network: perl relay.pl ADDRESS:PORT WORKERS
#
# A client sends the line "ADDRESS PORT LINGER", and gets one byte: "+" if it is connected, "r" if the connection was refused, "t" if
# nobody answered within 1.5 s, in which Linux has asked twice. After the client's last byte, the other side may go on for LINGER
# seconds.
use strict;
use warnings;
use IO::Select;
use IO::Socket::INET;
use Socket qw(IPPROTO_TCP TCP_NODELAY);

my ($address, $workers) = @ARGV;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalAddr => $address, Listen => 512, ReuseAddr => 1) or die "Cannot listen on $address: $!\n";
for (2 .. $workers) {
    last unless fork;
}
while (1) {
    my $client = $server->accept or next;
    relay($client);
}

sub relay {
    my ($client) = @_;
    my $line = '';
    until ($line =~ /\n/) {
        IO::Select->new($client)->can_read(10) && sysread($client, $line, 100, length $line) or return;
    }
    my ($host, $port, $linger) = $line =~ /^([0-9.]+) (\d+) (\d+)\n/ or return syswrite $client, 'r';
    my $service = IO::Socket::INET->new(PeerAddr => $host, PeerPort => $port, Timeout => 1.5)
        or return syswrite $client, $!{ECONNREFUSED} ? 'r' : 't';
    setsockopt $_, IPPROTO_TCP, TCP_NODELAY, 1 for $client, $service;
    syswrite $client, '+';
    my $open = IO::Select->new($client, $service);
    while (my @ready = $open->can_read($open->count == 2 ? undef : $linger)) {
        for my $from (@ready) {
            if (sysread $from, my $bytes, 65536) {
                print { $from == $client ? $service : $client } $bytes or return;
            } else {
                return if $from == $service || !$linger;
                $open->remove($client);
                $service->shutdown(1);
            }
        }
    }
}

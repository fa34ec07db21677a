#!/usr/bin/perl
# engine-proxy.pl SOCKET ENGINE_SOCKET CHANGES TABLE [NETWORK | DOMAIN]…: serves the API of a node's Docker engine, and keeps that engine from
# calling hosts outside the cluster for a task. The packet filter cannot: to it, a log driver with TLS looks like the pull of an image.
#
# A container whose log driver leads outside gets Docker's log file, and one whose volume leads outside gets a local volume. The file CHANGES
# gets a line for each. A push to a registry outside is refused. All else passes unchanged.
#
# Inside are the node's own networks, the sets of the packet filter's TABLE, each NETWORK, and the names in a DOMAIN that have no address yet.
use strict;
use Socket;

my ($SOCKET, $ENGINE, $CHANGES, $TABLE, @inside) = @ARGV;
my @NETWORKS = grep { m{^[\d./]+$} } @inside;
my @DOMAINS = grep { !m{^[\d./]+$} } @inside;

# Returns nothing if the engine is down.
sub connect_to_engine {
    socket my $engine, AF_UNIX, SOCK_STREAM, 0 or die "socket: $!\n";
    return connect($engine, pack_sockaddr_un($ENGINE)) ? $engine : ();
}

# Returns the status and the JSON of the engine's response.
sub ask {
    my ($request, $body) = @_;
    my $json = $body ? JSON::PP::encode_json($body) : '';
    my $engine = connect_to_engine() or exit;
    syswrite $engine, "$request HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: " . length($json) . "\r\n\r\n$json";
    my ($status, $response) = do { local $/; <$engine> } =~ /^\S+ (\d+).*?\r\n\r\n(.*)/s or exit;
    return ($status, JSON::PP::decode_json($response || '{}'));
}

sub refuse {
    my ($client, $status, $message) = @_;
    my $json = JSON::PP::encode_json({ message => $message });
    syswrite $client, "HTTP/1.1 $status Refused\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: " . length($json) . "\r\n\r\n$json";
    exit;
}

# The kind is Log or Volume.
sub engine_has {
    my ($kind, $driver) = @_;
    my (undef, $info) = ask('GET /info');
    return grep { s/:latest$//r eq $driver =~ s/:latest$//r } @{ $info->{Plugins}{$kind} };
}

sub addresses_of {
    my (undef, undef, undef, undef, @packed) = gethostbyname shift;
    return map { inet_ntoa($_) } @packed;
}

sub is_open {
    my ($address) = @_;
    my $bits = sub { unpack 'B' . $_[1], inet_aton($_[0]) };
    return 1 if grep { my ($base, $size) = (split('/'), 32); $bits->($base, $size) eq $bits->($address, $size) } @NETWORKS;
    return 1 if qx(ip route get $address 2>&1) =~ / dev (?!eth)/;
    return grep { qx(nft get element $TABLE $_ '{ $address }' 2>&1); $? == 0 } qw(nodes allowed);
}

sub is_inside {
    my ($host) = @_;
    my @addresses = addresses_of($host);
    return @addresses ? !grep { !is_open($_) } @addresses : scalar grep { $host =~ /\.\Q$_\E\.?$/i } @DOMAINS;
}

# The host in a URL, in HOST:PORT, or in the device of a share. Never the password.
sub host_in { $_[0] =~ s{^([\w+]+:)?//([^/]*@)?}{}r =~ s{^(\[.*?\]|[^:/]*).*}{$1}sr }

sub note_change {
    my ($what, $host) = @_;
    my $line = ($what . ($host ? " at $host" : '')) =~ s/[^ -~]/?/gr . "\n";
    open my $changes, '+>>', $CHANGES or die "$CHANGES: $!\n";
    seek $changes, 0, 0;
    print $changes $line unless grep { $_ eq $line } <$changes>;
    return 1;
}

sub default_logging {
    open my $file, '<', '/etc/docker/daemon.json' or return;
    my $settings = JSON::PP::decode_json(do { local $/; <$file> });
    return ($settings->{'log-driver'}, %{ $settings->{'log-opts'} // {} });
}

# These two return whether they have changed the container.
sub keep_logs_inside {
    my ($client, $container) = @_;
    my $logging = $container->{HostConfig}{LogConfig} // {};
    my ($driver, %defaults) = $logging->{Type} || default_logging();
    return 0 if ($driver // '') =~ /^(json-file|local|none|)$/;
    my %options = (%defaults, %{ $logging->{Config} // {} });
    my ($address) = grep { $_ } @options{ grep { /-(address|url)$/ } sort keys %options };
    $address ||= { fluentd => 'localhost', syslog => 'unix:///dev/log' }->{$driver} // '';
    my ($path) = $address =~ m{^unix\w*://(.*)};
    my $host = $path ? '' : host_in($address) || ($address && 'localhost');
    if (engine_has('Log', $driver)) {
        return 0 if $path ? -S $path : $host && is_inside($host);
        require_valid($client, $container) unless $path;
    }
    $container->{HostConfig}{LogConfig} = { Type => 'json-file', Config => { 'max-file' => '2', 'max-size' => '2m' } };
    return note_change("the log driver $driver", $host);
}

# Options that the user's own engine would refuse must fail here, too. A log driver connects only when its container starts.
sub require_valid {
    my ($client, $container) = @_;
    my %unstarted = (Image => $container->{Image}, Cmd => ['none'], HostConfig => { LogConfig => $container->{HostConfig}{LogConfig} });
    my ($status, $response) = ask('POST /containers/create', \%unstarted);
    refuse($client, $status, $response->{message}) if $status != 201;
    ask("DELETE /containers/$response->{Id}?v=1");
}

sub keep_volumes_inside {
    my ($settings) = @_;
    my $lacks = sub { ($_[0] || 'local') ne 'local' && !engine_has('Volume', $_[0]) && note_change("the volume driver $_[0]") };
    my $changed = $lacks->($settings->{VolumeDriver}) && delete $settings->{VolumeDriver};
    for my $volume (map { $_->{VolumeOptions} // () } @{ $settings->{Mounts} // [] }) {
        my $driver = $volume->{DriverConfig} or next;
        my %options = %{ $driver->{Options} // {} };
        my $host = ($options{o} // '') =~ /(?:^|,)addr=([^,]+)/ ? $1 : host_in($options{device} // '');
        my $is_share = ($options{type} // '') =~ /^(nfs4?|cifs|smb3)$/;
        next unless $lacks->($driver->{Name}) || $is_share && !is_inside($host) && note_change("the $options{type} share", $host);
        $changed = delete $volume->{DriverConfig};
    }
    return $changed;
}

sub refuse_push_outside {
    my ($client, $image) = @_;
    my ($host, $port) = $image =~ m{^(localhost|[^/:]*\.[^/:]*|[^/:]+(?=:))(?::(\d+))?/} ? ($1, $2) : 'docker.io';
    return if is_inside($host);
    system 'nft', "add element $TABLE refused { $_ . " . ($port // 443) . ' }' for addresses_of($host);
    refuse($client, 403, "Nonet refused a push to $host, which is outside the cluster. To permit it, launch the cluster with --allow $host");
}

# Copies both ways until the engine has ended its response.
sub relay {
    my ($client, $engine, $request) = @_;
    my @ways = ({ from => $client, to => $engine, data => $request }, { from => $engine, to => $client, data => '' });
    until ($ways[1]{has_ended}) {
        my @open = grep { !$_->{has_ended} } @ways;
        my ($readable, $writable) = ('', '');
        length $_->{data} ? vec($writable, fileno $_->{to}, 1) = 1 : (vec($readable, fileno $_->{from}, 1) = 1) for @open;
        select($readable, $writable, undef, undef) > 0 or next;
        for my $way (@open) {
            if (vec $writable, fileno $way->{to}, 1) {
                my $sent = send $way->{to}, $way->{data}, MSG_DONTWAIT;
                defined $sent ? substr($way->{data}, 0, $sent, '') : ($way->{has_ended} = !$!{EAGAIN});
            } elsif (vec $readable, fileno $way->{from}, 1 and not sysread $way->{from}, $way->{data}, 1 << 17) {
                shutdown $way->{to}, SHUT_WR;
                $way->{has_ended} = 1;
            }
        }
    }
}

sub serve {
    my ($client) = @_;
    my $data = '';
    sysread $client, $data, 1 << 16, length $data or return until $data =~ /\r?\n\r?\n/;
    my ($head, $body) = split /\r?\n\r?\n/, $data, 2;
    # One request for each connection, so that none passes unread.
    $head = $head =~ s/\r?\nConnection:[^\r\n]*//gir . "\r\nConnection: close" unless $head =~ /\nUpgrade:/i;
    my ($path) = map { s/%(\w\w)/chr hex $1/ger } $head =~ m{^POST (?:/v[\d.]+)?([^ ?]*)};
    if (($path // '') =~ m{^/(?:images|plugins)/(.+)/push$}) {
        my $image = $1;
        require JSON::PP;
        refuse_push_outside($client, $image);
    } elsif (($path // '') eq '/containers/create') {
        require JSON::PP;
        my ($length) = $head =~ /\nContent-Length: *(\d+)/i or refuse($client, 411, 'expected the header Content-Length');
        sysread $client, $body, 1 << 16, length $body or return while length $body < $length;
        my $container = eval { JSON::PP::decode_json($body) } or refuse($client, 400, 'expected a container in JSON');
        if (keep_logs_inside($client, $container) + !!keep_volumes_inside($container->{HostConfig} // {})) {
            $body = JSON::PP::encode_json($container);
            $head =~ s/(\nContent-Length:) *\d+/"$1 " . length $body/ie;
        }
    }
    my $engine = connect_to_engine() or return;
    relay($client, $engine, "$head\r\n\r\n$body");
}

select undef, undef, undef, 0.02 until -S $ENGINE;
socket my $server, AF_UNIX, SOCK_STREAM, 0 or die "socket: $!\n";
bind $server, pack_sockaddr_un($SOCKET) and listen $server, SOMAXCONN or die "$SOCKET: $!\n";
chown 0, scalar getgrnam('docker') // 0, $SOCKET;
chmod 0660, $SOCKET;
@SIG{qw(CHLD PIPE)} = ('IGNORE') x 2;
while (1) {
    accept my $client, $server or next;
    next if fork // 1;
    close $server;
    $SIG{CHLD} = 'DEFAULT';
    serve($client);
    exit;
}

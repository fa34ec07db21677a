# testing-client.pl WORD…: runs a command of main.pl on a client that consists of the files in the working directory. It adds two:
#
#   round          one round of the follower; prints "done" after its last
#   places ID      prints from where the first call of an order would be probed
use strict;
use warnings;
no warnings qw(redefine once);
use JSON::PP;

require './main.pl';
my $put = \&Tasks::put;
my $content = \&Tasks::content;
*Tasks::put = sub { $put->(shift =~ s{^/.*/}{}r, @_) };
*Tasks::content = sub { $content->(shift =~ s{^/.*/}{}r) };
*Tasks::all = sub { decode_json($content->('tasks')) };
*Tasks::older_connections = sub { };
*Tasks::matches_groups = sub { 1 };
*now = sub { $content->('now') };
*start_follower = *remove_follower = sub { 0 };
*toxiproxy = sub {
    my ($method, $path, $body) = @_;
    die "Toxiproxy is down\n" if -e 'toxiproxy-down';
    my $proxies = decode_json($content->('proxies') || '{}');
    my (undef, $name, $toxics, $toxic) = split m{/}, $path =~ s/%3E/>/r;
    return $proxies if $method eq 'GET';
    if ($toxics) {
        $proxies->{$name}{toxics} = [$body // (), grep { $_->{name} ne ($toxic // '') } @{ $proxies->{$name}{toxics} }];
    } elsif ($name) {
        delete $proxies->{$name};
    } else {
        $body = $proxies->{ $body->{name} } = { %$body, listen => $body->{listen} =~ s/0$/40000 + keys %$proxies/er, toxics => [] };
    }
    $put->('proxies', encode_json($proxies));
    return $body;
};

if ($ARGV[0] eq 'round') {
    round(0) or print 'done';
} elsif ($ARGV[0] eq 'places') {
    my $order = saved_state()->{orders}{ $ARGV[1] };
    my %places = places($order, $order->{calls}[0], Tasks::all());
    print join ' ', sort keys %places;
} else {
    main(@ARGV);
}

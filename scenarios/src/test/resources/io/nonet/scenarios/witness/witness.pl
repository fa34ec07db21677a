# A task that writes down what it really does, in a folder that all clients share and no fault touches.
#
#   witness.pl FOLDER RELEASE SECONDS HABIT
#
# With SECONDS it works for so long, and with 0 it serves HTTP. A "stubborn" one finishes its work when it is told to stop, and a "broken"
# one crashes. A file FOLDER/ALLOCATION gives it an order: crash, hang or fail.
use strict;
use warnings;
use IO::Select;
use IO::Socket::INET;
use Time::HiRes 'time';

my ($folder, $release, $seconds, $habit) = @ARGV;
my ($began, $order, @unanswered) = (time, '');
my $name = "$ENV{NOMAD_ALLOC_ID}/$began";
open my $log, '>>', "$folder/log" or die "$folder/log: $!\n";
sub note { syswrite $log, sprintf "%d %s %s\n", 1000 * time, $name, "@_" }
sub end { note $_[0]; exit $_[1] }

$SIG{PIPE} = 'IGNORE';
$SIG{INT} = sub { note 'told'; end('stopped', 130) unless $habit eq 'stubborn' };
note 'start', $ENV{NODE}, $ENV{NOMAD_ALLOC_INDEX}, $release;
my $callers = IO::Select->new($seconds ? () : IO::Socket::INET->new(LocalAddr => $ENV{NOMAD_ADDR_http}, Listen => 99, ReuseAddr => 1));
while (1) {
    if (open my $file, '<', "$folder/$ENV{NOMAD_ALLOC_ID}") {
        unlink "$folder/$ENV{NOMAD_ALLOC_ID}";
        note $order = <$file> =~ s/\n//r;
    }
    end('crashed', 3) if $order eq 'crash' || ($habit eq 'broken' && time > $began + 0.3);
    end('finished', 0) if $seconds && time > $began + $seconds;
    note 'alive';
    select undef, undef, undef, 0.05 if $seconds;
    for my $listener ($callers->can_read(0.05)) {
        my $caller = $listener->accept or next;
        IO::Select->new($caller)->can_read(0.2) and sysread $caller, my $request, 9999 or next;
        note $order ? 'bad' : 'good' if $request =~ m{/traffic};
        if ($order eq 'hang') {
            push @unanswered, $caller;
        } else {
            print $caller 'HTTP/1.0 ', $order ? 500 : 200, " -\r\nContent-Length: 0\r\n\r\n";
        }
    }
}

# Prints "ID" for each allocation that this client has a folder of, and "ID/TASK" for each task that has a process. Another line has that, a tab,
# and the age of the process in milliseconds. Asks neither Nomad nor Docker, which may be down or frozen.
use strict;
use warnings;

my $ID = qr/[0-9a-f]{8}-[0-9a-f-]{27}/;

sub content {
    open my $file, '<', $_[0] or return '';
    local $/;
    return <$file> // '';
}

sub print_task {
    my ($task, $process) = @_;
    print "$task\n";
    # The start is field 22, in hundredths of a second since the boot.
    my ($start) = content("/proc/$process/stat") =~ /^.*\) (?:\S+ ){19}(\d+)/s or return;
    my ($now) = content('/proc/uptime') =~ /^([\d.]+)/ or return;
    printf "%s\t%d\n", $task, $now * 1000 - $start * 10;
}

print "$_\n" for map { m{/($ID)$} } glob '/var/lib/nomad/alloc/*';
my (%is_alive, %has_child);
for my $stat (glob '/proc/[0-9]*/stat') {
    my ($process, $state, $parent) = content($stat) =~ /^(\d+) .*\) (\S) (\d+)/s or next;
    $is_alive{$process} = $has_child{$parent} = 1 if $state ne 'Z';
}
for my $process (keys %has_child) {
    print_task("$1", $process) if content("/proc/$process/cmdline") =~ m{\0executor\0.*/($ID/[^/]+)/executor\.out}s;
}
for my $container (map { content($_) } glob '/var/lib/docker/containers/*/config.v2.json') {
    my ($process) = $container =~ /"Pid":(\d+)/ or next;
    my ($id) = $container =~ /"NOMAD_ALLOC_ID=($ID)"/ or next;
    print_task("$id/$1", $process) if $is_alive{$process} && $container =~ /"NOMAD_TASK_NAME=([^"]+)"/;
}

# The allocations that run on this client, and what tells their packets apart: an address, or else a control group.
package Tasks;
use strict;
use warnings;

our $ID = qr/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/;
my $HAS_V2 = -e '/sys/fs/cgroup/cgroup.controllers';
my $GROUPS = $HAS_V2 ? '/sys/fs/cgroup' : '/run/nonet-cgroup2';

sub content { open my $file, '<', shift or return ''; local $/; return <$file> // '' }
sub put { open my $file, '>', shift or return; print $file @_; return close $file }

# A text that changes when this machine starts. A container keeps its kernel, but has a new first process.
sub boot { return content('/proc/sys/kernel/random/boot_id') . ((split ' ', content('/proc/1/stat') =~ s/.*\)//sr)[19] // '') }

# The processes of each allocation: all below its executors, and below the runners of its containers.
sub processes {
    my (%children, %found);
    for my $process (map { m{(\d+)$} } glob '/proc/[0-9]*') {
        push @{ $children{$1} }, $process if content("/proc/$process/stat") =~ /.*\) [^Z] (\d+)/s;
    }
    for my $parent (sort keys %children) {
        my $command = content("/proc/$parent/cmdline");
        my ($id) = $command =~ m{\0executor\0.*/alloc/($ID)/}s;
        ($id) = content("/var/lib/docker/containers/$1/config.v2.json") =~ /NOMAD_ALLOC_ID=($ID)/
            if $command =~ /^[^\0]*containerd-shim.*\0-id\0(\w+)/s;
        my @rest = $id ? @{ $children{$parent} } : ();
        while (my $process = shift @rest) {
            push @{ $found{$id} }, $process;
            push @rest, @{ $children{$process} // [] };
        }
    }
    return %found;
}

# Whether the packet filter can match control groups, which it can only in version 2. A host with version 1 has that tree, too; it
# is used only if this node has a branch of its own in it.
my $matches_groups;
my $KERNEL_CAN = '/run/nonet-matches-groups';
sub matches_groups {
    return $matches_groups //= do {
        $HAS_V2 or -e "$GROUPS/cgroup.procs" or system "mkdir -p $GROUPS && mount -t cgroup2 none $GROUPS";
        ($HAS_V2 || -e "$GROUPS/cgroup.type")
            && (-e $KERNEL_CAN
                || !system qq{nft -c 'table ip t { chain c { socket cgroupv2 level 1 "../../..$GROUPS"; }; }' 2>/dev/null && : >$KERNEL_CAN});
    };
}

# The folder of a control group that only this allocation has. With version 1 the process is moved into one.
sub group {
    my ($id, $process) = @_;
    my ($path) = content("/proc/$process/cgroup") =~ /^0::(.*)/m or return;
    return $path =~ /\Q$id\E|[0-9a-f]{64}/ && $path !~ /["\\]/ ? "$GROUPS$path" : () if $HAS_V2;
    return "$GROUPS/$id" if $path eq "/$id";
    mkdir "$GROUPS/$id";
    return put("$GROUPS/$id/cgroup.procs", $process) ? "$GROUPS/$id" : ();
}

# For each allocation: "networks", a process by each address of its own; "groups", those of its tasks on the node's network; and
# "shared", the processes of these.
sub all {
    my %processes = processes();
    my $node = readlink '/proc/self/ns/net';
    my %tasks;
    for my $id (keys %processes) {
        my $task = $tasks{$id} = { networks => {}, groups => {}, shared => [] };
        my %seen;
        for my $process (@{ $processes{$id} }) {
            my $network = readlink "/proc/$process/ns/net" or next;
            if ($network eq $node) {
                push @{ $task->{shared} }, $process;
                $task->{groups}{$_} = 1 for matches_groups() ? group($id, $process) : ();
            } elsif (!$seen{$network}++) {
                $task->{networks}{$_} = $process for grep { !/^127\./ } content("/proc/$process/net/fib_trie") =~ m{(\S+)\n\s*/32 host LOCAL}g;
            }
        }
    }
    rmdir for $HAS_V2 ? () : glob "$GROUPS/*-*-*/";
    return \%tasks;
}

# The open connections of processes that were moved, as "PORT . ADDRESS . PORT". A socket keeps the group in which it was made.
sub older_connections {
    my $processes = join '|', @_;
    return if $HAS_V2 || !@_;
    return map { /:(\d+) +\S*?(\d+(?:\.\d+){3})\]?:(\d+) .*pid=(?:$processes),/ ? "$1 . $2 . $3" : () } `ss -Htunp`;
}

1;

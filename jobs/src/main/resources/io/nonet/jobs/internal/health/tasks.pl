# Looks at the running tasks of an allocation on its Nomad client. Prints JSON, which has secrets.
#
#   tasks ID                    a list of {name, process, folder, variables, arguments, processes: [{name, arguments, variables, ports}]}
#   files PROCESS FOLDER PATH   the texts of the files at this path, as this process sees them from this folder. A path that ends in
#                               a slash stands for the files *.conf in it.
use strict;
use warnings;
use feature 'state';
use JSON::PP;

my $ALLOCATIONS = '/var/lib/nomad/alloc';
my $MAX_FILES = 20;
my ($mode, @arguments) = @ARGV;

sub content {
    open my $file, '<', $_[0] or return '';
    read $file, my $bytes, 1 << 18;
    return $bytes // '';
}

sub text {
    my $text = content($_[0]);
    utf8::decode($text);
    return $text;
}

sub entries {
    opendir my $folder, $_[0] or return;
    return sort readdir $folder;
}

sub containers {
    my ($id) = @_;
    my @ids = qx(docker ps --quiet --filter label=com.hashicorp.nomad.alloc_id=$id 2>/dev/null) =~ /\w+/g or return;
    return @{decode_json(qx(docker inspect @ids 2>/dev/null) || '[]')};
}

# The inodes of a process's sockets, as keys.
sub sockets {
    my ($process) = @_;
    state %sockets_of;
    return $sockets_of{$process} //=
        {map { (readlink("/proc/$process/fd/$_") // '') =~ /^socket:\[(\d+)\]/ ? ($1 => 1) : () } entries("/proc/$process/fd")};
}

# The TCP sockets that listen in a process's network namespace.
sub listeners {
    my ($process) = @_;
    my @listeners;
    for my $table (qw(tcp tcp6)) {
        open my $file, '<', "/proc/$process/net/$table" or next;
        while (<$file>) {
            my (undef, $local, undef, $state, @rest) = split;
            next if $state ne '0A';
            my ($address, $port) = split /:/, $local;
            # The kernel prints each four bytes as a number in its own byte order.
            my $bytes = pack 'L*', map { hex } unpack '(A8)*', $address;
            my $is_loopback = $bytes =~ /^(?:\x7f...|\0{10}\xff\xff\x7f...|\0{15}\x01)\z/s;
            push @listeners, {port => hex $port, inode => $rest[5], is_loopback => $is_loopback};
        }
    }
    return @listeners;
}

# The ports on which clients reach this very process. A socket that it has inherited counts for its parent, as long as that holds it.
# One on the loopback address does not count if another process has the same port on the outside.
sub ports {
    my ($process, $parent) = @_;
    my ($own, $inherited) = (sockets($process), sockets($parent));
    return if !%$own;
    my @listeners = listeners($process);
    my %is_taken = map { $_->{port} => 1 } grep { !$_->{is_loopback} && !$own->{$_->{inode}} } @listeners;
    return map { $_->{port} }
        grep { $own->{$_->{inode}} && !$inherited->{$_->{inode}} && !($_->{is_loopback} && $is_taken{$_->{port}}) } @listeners;
}

# A task's processes descend from its container's first one or from its executor, or have the task in their environment.
sub tasks {
    my ($id) = $_[0] =~ /^([0-9a-f-]+)\z/ or die "expected the id of an allocation\n";
    my (%tasks, %task_of, %task_below, %parent_of);
    for my $container (containers($id)) {
        my ($config, $process) = ($container->{Config}, $container->{State}{Pid});
        my ($name) = map { /^NOMAD_TASK_NAME=(.*)/s } @{$config->{Env} // []} or next;
        next if !$process;
        $task_of{$process} = $name;
        $tasks{$name} = {
            process => $process,
            folder => $config->{WorkingDir} || '/',
            variables => $config->{Env},
            arguments => [$container->{Path}, @{$container->{Args} // []}],
        };
    }
    for my $process (grep { /^\d+$/ } entries('/proc')) {
        my ($state, $parent) = content("/proc/$process/stat") =~ /.*\) (\S) (\d+)/s or next;
        next if $state eq 'Z';
        $parent_of{$process} = $parent;
        my $variables = "\0" . text("/proc/$process/environ");
        if (text("/proc/$process/cmdline") =~ m{\0executor\0.*/alloc/$id/([^/]+)/executor\.out}s) {
            $task_below{$process} = $1;
        } elsif ($variables =~ /\0NOMAD_ALLOC_ID=$id/ && $variables =~ /\0NOMAD_TASK_NAME=([^\0]+)/) {
            $task_of{$process} //= $1;
        }
    }
    for my $process (sort { $a <=> $b } keys %parent_of) {
        my ($name, %seen) = $task_of{$process};
        for (my $above = $parent_of{$process}; !defined $name && $above && !$seen{$above}++; $above = $parent_of{$above}) {
            $name = $task_of{$above} // $task_below{$above};
        }
        next if !defined $name;
        my $has_root = join(':', (stat "/proc/$process/root/.")[0, 1]) ne join(':', (stat '/')[0, 1]);
        my $folder = $has_root ? '' : "$ALLOCATIONS/$id/$name";
        my $shared = $has_root ? '' : "$ALLOCATIONS/$id";
        $tasks{$name} //= {
            process => $process,
            folder => $folder || '/',
            variables => ["NOMAD_TASK_DIR=$folder/local", "NOMAD_SECRETS_DIR=$folder/secrets", "NOMAD_ALLOC_DIR=$shared/alloc"],
        };
        push @{$tasks{$name}{processes}}, {
            name => text("/proc/$process/comm") =~ s/\n\z//r,
            arguments => [split /\0/, text("/proc/$process/cmdline")],
            variables => [split /\0/, text("/proc/$process/environ")],
            ports => [ports($process, $parent_of{$process})],
        };
    }
    return map { +{name => $_, %{$tasks{$_}}} } sort keys %tasks;
}

# The change of root makes links lead where they lead for the task.
sub files {
    my ($process, $folder, $path) = @_;
    my $root = "/proc/$process/root";
    if (join(':', (stat "$root/.")[0, 1]) ne join(':', (stat '/')[0, 1])) {
        chroot $root or die "cannot enter the task's files\n";
    }
    chdir $folder or chdir '/';
    my @paths = grep { -f } $path =~ m{/\z} ? map { "$path$_" } grep { /\.conf\z/ } entries($path) : $path;
    splice @paths, $MAX_FILES if @paths > $MAX_FILES;
    return map { text($_) } @paths;
}

my $json = JSON::PP->new->ascii;
print $json->encode([$mode eq 'tasks' ? tasks(@arguments) : files(@arguments)]);

# Looks at the allocations on a Nomad client without asking Nomad. Prints lines whose fields are separated by tabs.
#
#   processes                          the id of each allocation that has a live process
#   files ID SINCE MOVES [HOST_PATH…]  "storage NAME" for each storage that an allocation uses, and
#                                      "file PLACE STORAGE SIZE CHECKSUM PATH" for each file in them that was written since SINCE;
#                                      "cut PLACE FOLDER PATH" if it left out that path, and all that come later level by level
#
# A storage has the same name for two allocations on a node only if they share its files. If MOVES is 1, the allocation's disk may move
# to its replacement: a file that moves with it keeps its name.
use strict;
use warnings;
use Cwd 'abs_path';
use Digest::MD5 'md5_hex';
use Time::HiRes 'lstat';

my $ALLOCATIONS = '/var/lib/nomad/alloc';
my $ID = qr/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/;
my $MARK = '.nonet-disk';
my $MAX_FILES = 2000;
my $MAX_VISITS = 50000;
my $SYSTEM = qr{^(?:bin|dev|etc|lib\w*|proc|run|sbin|sys|usr/(?:bin|include|lib\w*|sbin|share))$};
my ($mode, $id, $since, $moves, @host_paths) = @ARGV;

sub content {
    my ($path, $most) = @_;
    open my $file, '<', $path or return '';
    read $file, my $bytes, $most // 1 << 20;
    return $bytes // '';
}

sub entries {
    opendir my $folder, $_[0] or return;
    return sort grep { !/^\.\.?$/ } readdir $folder;
}

# The live processes of tasks, each as [allocation, process, runner of its container]. A task is the child of an executor or of a
# container's runner, or has its allocation in its environment. Programs that set their title overwrite the environment.
sub tasks {
    my (%command, @found);
    for my $process (grep { /^\d+$/ } entries('/proc')) {
        my ($state, $parent) = content("/proc/$process/stat") =~ /.*\) (\S) (\d+)/s or next;
        next if $state eq 'Z';
        my $runner = $command{$parent} //= content("/proc/$parent/cmdline");
        if ($runner =~ m{\0executor\0.*/alloc/($ID)/}s) {
            push @found, [$1, $process, ''];
        } elsif ($runner =~ /^[^\0]*containerd-shim.*\0-id\0(\w+)/s) {
            my $container = $1;
            push @found, [$1, $process, $container] if content("/proc/$process/mountinfo") =~ m{/alloc/($ID)/};
        } elsif (content("/proc/$process/environ") =~ /(?:^|\0)NOMAD_ALLOC_ID=($ID)/) {
            push @found, [$1, $process, ''];
        }
    }
    return @found;
}

# Prints a storage, and its files but for those whose path in it matches $skip.
sub storage {
    my ($place, $name, $folder, $shown, $skip) = @_;
    print "storage\t$name\n";
    my ($files, $visits, @paths) = (0, 0, '');
    while (@paths && $files < $MAX_FILES && $visits++ < $MAX_VISITS) {
        my $path = shift @paths;
        my $full = $path eq '' ? (-d $folder ? "$folder/." : $folder) : "$folder/$path";
        my @status = lstat $full or next;
        if (-d _) {
            push @paths, grep { !$skip || !/$skip/ } map { $path eq '' ? $_ : "$path/$_" } grep { $_ ne $MARK } entries($full);
        } elsif (-f _ && $status[9] >= $since) {
            $files++;
            my $checksum = md5_hex(content($full, 65536));
            my $named = $path eq '' ? $shown : "$shown/$path";
            print join("\t", 'file', $place, $name, $status[7], $checksum, $named =~ tr/\0-\x1f/?/r), "\n";
        }
    }
    print join("\t", 'cut', $place, map { tr/\0-\x1f/?/r } $shown, "$shown/$paths[0]"), "\n" if @paths;
}

sub own_disk {
    my $folder = "$ALLOCATIONS/$id";
    my @tasks = grep { -d "$folder/$_/local" } entries($folder) or return;
    my $disk = $id;
    if ($moves) {
        my $mark = "$folder/$tasks[0]/local/$MARK";
        if (!-e $mark && open my $file, '>', $mark) {
            print $file $id;
        }
        ($disk) = content($mark) =~ /^($ID)/;
    }
    storage('data', 'disk ' . ($disk // $id), "$folder/alloc/data", 'alloc/data');
    storage('other', "allocation $id", "$folder/alloc", 'alloc', qr/^(?:container|data|logs)$/);
    for my $task (@tasks) {
        storage('local', 'disk ' . ($disk // $id), "$folder/$task/local", "$task/local");
        storage('other', "allocation $id", "$folder/$task", $task,
            qr/$SYSTEM|^(?:alloc|executor\.out|local|private|secrets|usr)$/);
    }
}

# What is mounted into the tasks that have a file system of their own, and that file system if it is a container's.
sub mounts {
    my %of_node = map { join(':', (stat)[0, 1]) => 1 } grep { -e }
        qw(/ /etc /run /usr /var /var/lib /var/lib/consul /var/lib/docker /var/lib/nomad /var/log), $ALLOCATIONS;
    my %seen;
    for my $task (grep { $_->[0] eq $id } tasks()) {
        my (undef, $process, $container) = @$task;
        my $root = "/proc/$process/root";
        next if join(':', (stat "$root/.")[0, 1]) eq join(':', (stat '/')[0, 1]);
        my @points;
        for (split /\n/, content("/proc/$process/mountinfo")) {
            my ($device, $source, $point, $options, $type) = /^\S+ \S+ (\S+) (\S+) (\S+) (\S+) .*?- (\S+)/ or next;
            $point =~ s/\\([0-7]{3})/chr oct $1/ge;
            next if $point eq '/';
            push @points, quotemeta substr $point, 1;
            next if $options !~ /^rw/ || $type =~ /tmpfs/ || $source =~ /$id/ || $seen{"$device $source"}++;
            next if $point =~ m{^/(?:(?:dev|proc|sys)(?:/|$)|etc/(?:hostname|hosts|resolv\.conf)$)};
            next if !-e "$root$point" || $of_node{join ':', (stat _)[0, 1]};
            storage($source =~ m{/[0-9a-f]{64}/_data$} ? 'unnamed-volume' : 'volume', "mount $source", "$root$point", $point);
        }
        my $mounted = join '|', @points;
        storage('other', "container $container", $root, '', qr/$SYSTEM|^(?:$mounted)$/) if $container;
    }
}

if ($mode eq 'processes') {
    print "$_->[0]\n" for tasks();
} else {
    own_disk();
    mounts();
    storage('host-path', "path " . (abs_path($_) // $_), $_, $_) for @host_paths;
}

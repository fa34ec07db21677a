# Looks at the allocations on a Nomad client without asking Nomad. Prints lines whose fields are separated by tabs.
#
#   processes                                the id of each allocation that has a live process
#   sockets ID                               "TASK WORKS SOCKET…" for each task with a live process. WORKS is 1 unless all its threads
#                                            sleep, and a socket on which it listens is such as "tcp 0.0.0.0 80"
#   freeze ID TASK…                          stops all processes of these tasks, and prints the id of each that it has seen stopped
#   thaw ID TASK…                            lets them go on
#   files ID SINCE MOVES TRACE [HOST_PATH…]  "storage NAME" for each storage that an allocation uses;
#                                            "file PLACE STORAGE SIZE CHECKSUM KEY PATH TASK FOLDER SIGNS TIME" for each file in them
#                                            that was written since SINCE;
#                                            "cut PLACE FOLDER KEY" if it left out that key, and all that come later level by level;
#                                            "unnamed TASK PATH" for each volume of an image at which nothing else is mounted;
#                                            "unused TASK PATH" for each place for the data of a task, if all of them are empty;
#                                            "created TASK PATH" for each empty folder that a task has made in its container;
#                                            "host TASK NAME" for each container, and "shell TASK" if a shell runs the task's program
#   watch ID SINCE MOVES 0 [HOST_PATH…]      returns at once, and looks at the same files in the moment in which the tasks have ended
#   watched ID SINCE                         the "file" lines of that look, for what was written since SINCE
#
# A storage has the same name for two allocations on a node only if they share its files. If MOVES is 1, the allocation's disk may move
# to its replacement: a file that moves with it keeps its key. For TRACE seconds it watches which files the tasks sync. Disk.java
# explains the fields and the signs.
use strict;
use warnings;
use Config;
use Cwd 'abs_path';
use Digest::MD5 'md5_hex';
use Fcntl qw(:DEFAULT :flock);
use List::Util qw(first max);
use Socket qw(AF_INET AF_INET6 inet_ntop);
use Time::HiRes qw(clock_gettime lstat sleep time);

my $ALLOCATIONS = '/var/lib/nomad/alloc';
my $ID = qr/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/;
my $MARK = '.nonet-disk';
my $LAST_LOOK = '.nonet-last-look';
my $MAX_FILES = 2000;
my $MAX_FOLDERS = 100;
my $MAX_VISITS = 50000;
my $SYSTEM = qr{^(?:bin|dev|etc|lib\w*|proc|run|sbin|sys|usr/(?:bin|include|lib\w*|sbin|share))$};
my $TIME = qr/(?<!\d)\d\d:\d\d:\d\d(?!\d)|"(?:ts|time|timestamp)": ?1\d{9}/;
my $LEVEL = qr/\b(?:TRACE|DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|FATAL)\b|\bLOG:|^[IWEF]\d{4}\ \d\d:
    |(?i:(?:\[|\b(?:level|lvl|severity)"?[=:]\ ?"?)(?:trace|debug|info|note|notice|warn|warning|error)\b)
    |\b(?:GET|HEAD|POST|PUT|DELETE)\ \//x;

# Of Linux, on x86-64 and ARM64.
my ($O_DSYNC, $O_NOATIME, $CLOCK_BOOTTIME, $AT_FDCWD, $STATX_BTIME, $TICKS) = (010000, 01000000, 7, -100, 0x800, 100);
my $STATX = {'x86_64-linux' => 332, 'aarch64-linux' => 291}->{$Config{archname} =~ s/-linux.*/-linux/r};

my ($mode, $id, $since, $moves, $trace, @host_paths) = @ARGV;

# The allocation's running tasks by their names, and what they do with files by "device:inode".
my (%tasks, %signs, %user);

sub line {
    print join("\t", map { tr/\0-\x1f/?/r } @_), "\n";
}

# Leaves the time of the last access alone, which tells whether a task has read the file.
sub content {
    my ($path, $most) = @_;
    sysopen my $file, $path, O_RDONLY | ($most && $^O eq 'linux' ? $O_NOATIME : 0) or return '';
    read $file, my $bytes, $most // 1 << 20;
    return $bytes // '';
}

sub entries {
    opendir my $folder, $_[0] or return;
    return sort grep { !/^\.\.?$/ } readdir $folder;
}

sub inode {
    return join ':', (stat $_[0])[0, 1];
}

# The live processes of tasks. A task is the child of an executor or of a container's runner, has its allocation in its environment, or
# descends from such a process. Programs that set their title overwrite the environment.
sub processes {
    my (%command, %all);
    for my $pid (grep { /^\d+$/ } entries('/proc')) {
        my ($state, $parent, $ticks) = content("/proc/$pid/stat") =~ /.*\) (\S) (\d+)(?: \S+){17} (\d+)/s or next;
        next if $state eq 'Z';
        my $process = $all{$pid} = {pid => $pid, parent => $parent, ticks => $ticks};
        my $runner = $command{$parent} //= content("/proc/$parent/cmdline");
        if ($runner =~ m{\0executor\0.*/alloc/($ID)/([^/]*)}s) {
            @$process{qw(allocation task)} = ($1, $2);
        } elsif ($runner =~ /^[^\0]*containerd-shim.*\0-id\0(\w+)/s) {
            $process->{container} = $1;
            my $mounts = content("/proc/$pid/mountinfo");
            ($process->{allocation}) = $mounts =~ m{/alloc/($ID)/};
            ($process->{task}) = $mounts =~ m{/alloc/$ID/([^/ ]+)/local /local };
        } elsif ((my $environment = content("/proc/$pid/environ")) =~ /(?:^|\0)NOMAD_ALLOC_ID=($ID)/) {
            $process->{allocation} = $1;
            ($process->{task}) = $environment =~ /(?:^|\0)NOMAD_TASK_NAME=([^\0]*)/;
        }
    }
    my @by_age = sort { $a->{ticks} <=> $b->{ticks} || $a->{pid} <=> $b->{pid} } values %all;
    for my $process (@by_age) {
        my $parent = $all{$process->{parent}};
        @$process{qw(allocation task)} = @$parent{qw(allocation task)} if $parent && $parent->{allocation};
    }
    return grep { $_->{allocation} } @by_age;
}

# The oldest process of a task is its root.
sub find_tasks {
    for my $process (grep { $_->{allocation} eq $id } processes()) {
        my ($name, $pid) = ($process->{task} // '', $process->{pid});
        # The kernel stamps files by a clock that is up to one tick late.
        my $start = time - clock_gettime($CLOCK_BOOTTIME) + ($process->{ticks} - 1) / $TICKS;
        my $task = $tasks{$name} //= {%$process, name => $name, root => "/proc/$pid/root", start => $start};
        $task->{has_children} = 1 if $process->{parent} == $task->{pid};
        push @{$task->{pids}}, $pid;
    }
    for my $task (values %tasks) {
        $task->{is_isolated} = inode("$task->{root}/.") ne inode('/');
        my $program = readlink("/proc/$task->{pid}/exe") // '';
        ($program) = content("/proc/$task->{pid}/cmdline") =~ /^([^\0]*)/ if $program =~ m{/busybox$};
        line('shell', $task->{name}) if $task->{has_children} && $program =~ m{(?:^|/)(?:a|ba|da|k|z)?sh$};
        line('host', $task->{name}, $1) if $task->{container} && content("$task->{root}/etc/hostname") =~ /(\S+)/;
    }
}

sub mark {
    my ($task, $path, @signs) = @_;
    my $inode = inode($path) or return;
    $signs{$inode}{$_} = 1 for @signs;
    $user{$inode} = $task if !$user{$inode} || grep { $_ ne 'held' } @signs;
}

# The files that a process has in its memory, each as [first address, end, whether writes reach the file, path].
sub mappings {
    no warnings 'portable';
    return map { m{^(\w+)-(\w+) .(.).(.) \S+ \S+ \S+ +(/.*)} ? [hex $1, hex $2, "$3$4" eq 'ws', $5] : () }
        split /\n/, content("/proc/$_[0]/maps");
}

sub find_open_files {
    for my $task (values %tasks) {
        my %mapped;
        for my $pid (@{$task->{pids}}) {
            for my $number (grep { -f "/proc/$pid/fd/$_" } entries("/proc/$pid/fd")) {
                my $flags = oct((content("/proc/$pid/fdinfo/$number") =~ /^flags:\s*(\d+)/m)[0] // 0);
                my @writes = $flags & O_ACCMODE ? ('open', $flags & $O_DSYNC ? 'synced' : ()) : ();
                mark($task, "/proc/$pid/fd/$number", 'held', @writes);
            }
            $mapped{$_->[3]} ||= $_->[2] for mappings($pid);
        }
        mark($task, "$task->{root}$_", 'held', $mapped{$_} ? 'mapped' : ()) for keys %mapped;
    }
}

# Without strace, or without the right to trace, it finds none.
sub find_synced_files {
    my @pids = map { @{$_->{pids}} } values %tasks or return;
    my $begin = time;
    my @strace = (qw(strace -f -qq -y -xx -e signal=none -e), 'trace=fsync,fdatasync,msync,sync_file_range', map { "-p$_" } @pids);
    open my $calls, '-|', 'sh', '-c', 'exec timeout -k 2 "$@" 2>&1', 'sh', $trace, @strace or return;
    my %seen;
    while (<$calls>) {
        my ($thread, $path, $address) = /^(?:\[pid +(\d+)\] )?\w+\((?:\d+<((?:\\x\w\w)+)|0x(\w+))/ or next;
        $thread //= $pids[0];
        next if $seen{$thread . ($path // $address)}++;
        my $pid = (content("/proc/$thread/status") =~ /^Tgid:\s*(\d+)/m)[0] // $thread;
        my @own = grep { grep { $_ == $pid } @{$_->{pids}} } values %tasks;
        if (defined $path) {
            $path =~ s/\\x(\w\w)/chr hex $1/ge;
        } else {
            no warnings 'portable';
            ($path) = map { $_->[3] } grep { $_->[0] <= hex $address && hex $address < $_->[1] } mappings($pid) or next;
        }
        # A thread that has ended may have been any task's.
        $_->{synced}{$path} = 1 for @own ? @own : values %tasks;
    }
    close $calls;
    for my $task (values %tasks) {
        for my $path (map { "$task->{root}$_" } keys %{$task->{synced}}) {
            # A file that is gone was renamed, as in an atomic update, or was the journal of its neighbour.
            my $folder = $path =~ s{/[^/]*$}{}r;
            my @files = -e $path ? $path : grep { ((lstat)[9] // 0) >= $begin } map { "$folder/$_" } entries($folder);
            mark($task, $_, 'synced') for @files;
        }
    }
}

# When a file was made; undefined if the system does not tell.
sub birth {
    my ($path, $status) = ("$_[0]", "\0" x 256);
    return if !$STATX || syscall($STATX, $AT_FDCWD, $path, 0, $STATX_BTIME, $status) != 0;
    my ($known, $seconds, $nanos) = unpack 'L @80 q L', $status;
    return $known & $STATX_BTIME ? $seconds + $nanos / 1e9 : undef;
}

sub signs_of_times {
    my ($path, $start, $accessed, $modified) = @_;
    my $birth = birth($path) // ($accessed < $modified ? $accessed : $modified);
    return ($birth < $start ? 'inherited' : (), $accessed > max($start, $birth) ? 'read' : (), $modified > $start ? 'written' : ());
}

# Indented lines, as of a stack trace, belong to the line before.
sub signs_of_content {
    my ($bytes) = @_;
    return 'binary' if $bytes =~ /[\0-\x08\x0e-\x1a]/;
    my @lines = substr($bytes, 0, 16384) =~ /^(\S.*)\n/mg or return;
    return 'log' if 2 * grep({ /$LEVEL/ } @lines) >= @lines;
    return 2 * grep({ /$TIME/ } @lines) >= @lines ? 'dated' : ();
}

sub is_empty {
    return !grep { $_ ne $MARK && $_ ne 'lost+found' } entries($_[0]);
}

# Prints a storage and its files. Besides its place, name and folder on the client it has:
#   key, shown  what the keys and the paths of its files start with
#   task        whose it is, unless the tasks share it
#   skip        a pattern for the paths in it to leave out
#   written     a folder that has only the names of what was written
#   is_container  whether it ends with its task
#   home        gives the data folder of a path in it; by default that is the whole storage
sub storage {
    my %is = @_;
    my ($folder, $shown, $key) = ($is{folder}, $is{shown}, $is{key} // $is{shown});
    line('storage', $is{name});
    my $youngest = first { 1 } sort { $b->{start} <=> $a->{start} } values %tasks;
    my ($files, $folders, $visits, @paths) = (0, 0, 0, '');
    while (@paths && $files < $MAX_FILES && $visits++ < $MAX_VISITS) {
        my $path = shift @paths;
        my $tail = $path eq '' ? '' : "/$path";
        my $full = $path eq '' && -d $folder ? "$folder/." : "$folder$tail";
        my @status = lstat $full or next;
        if (-d _) {
            line('created', $is{task}, "$shown$tail")
                if $is{is_container} && $status[9] >= $since && is_empty($full) && $folders++ < $MAX_FOLDERS;
            push @paths, grep { !$is{skip} || !/$is{skip}/ } map { $path eq '' ? $_ : "$path/$_" }
                grep { $_ ne $MARK } entries(($is{written} // $folder) . $tail);
        } elsif (-f _ && $status[9] >= $since) {
            $files++;
            my ($inode, $bytes) = ("$status[0]:$status[1]", content($full, 65536));
            my $name = $user{$inode} ? $user{$inode}{name} : $is{task} // '';
            my $task = $tasks{$name} // $youngest;
            my @signs = (keys %{$signs{$inode} // {}}, signs_of_content($bytes),
                $task ? signs_of_times($full, $task->{start}, @status[8, 9]) : ());
            my $home = $is{home} ? $is{home}->($path) : $shown;
            line('file', @is{qw(place name)}, $status[7], md5_hex($bytes), "$key$tail", "$shown$tail", $name, $home, "@signs", $status[9]);
        }
    }
    line('cut', $is{place}, $key, "$key/$paths[0]") if @paths;
}

# The mounts of a task that has a file system of its own.
sub mounts {
    my ($task) = @_;
    return if !$task || !$task->{is_isolated};
    return @{$task->{mounts}} if $task->{mounts};
    my @mounts;
    for (split /\n/, content("/proc/$task->{pid}/mountinfo")) {
        my %mount;
        @mount{qw(device source point options type more)} = /^\S+ \S+ (\S+) (\S+) (\S+) (\S+) .*?- (\S+) \S+ (\S+)/ or next;
        s/\\([0-7]{3})/chr oct $1/ge for @mount{qw(source point)};
        push @mounts, \%mount;
    }
    return @mounts;
}

# A folder of the allocation. Its files have the paths under which a task has mounted it, or else this one.
sub own_storage {
    my ($place, $name, $key, $shown, $task, $skip) = @_;
    my @tasks = defined $task ? $tasks{$task} // () : @tasks{sort keys %tasks};
    $shown = "/$shown" =~ s{^/\.$}{}r if grep { $_->{is_isolated} } @tasks;
    for my $one ($place eq 'other' ? () : @tasks) {
        my $mount = first { $_->{source} =~ m{/$id/\Q$key\E$} && $_->{point} ne $shown } mounts($one) or next;
        ($shown, $task) = ($mount->{point}, $one->{name});
        last;
    }
    storage(place => $place, name => $name, folder => "$ALLOCATIONS/$id/$key", key => $key, shown => $shown, task => $task, skip => $skip,
        $place eq 'data' ? () : (home => sub { $_[0] =~ m{^((?:tmp/)?+[^/]+)/} ? "$shown/$1" : '' }));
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
    own_storage('data', 'disk ' . ($disk // $id), 'alloc/data', 'alloc/data');
    own_storage('other', "allocation $id", 'alloc', 'alloc', undef, qr/^(?:container|data|logs)$/);
    for my $task (@tasks) {
        own_storage('local', 'disk ' . ($disk // $id), "$task/local", 'local', $task);
        own_storage('other', "allocation $id", $task, '.', $task, qr/$SYSTEM|^(?:alloc|executor\.out|local|private|secrets|usr)$/);
    }
}

# A container's own file system. The upper layer of an overlay has just what was written. A data folder is the highest that holds nothing
# of the image, so that a volume can take its place.
sub container {
    my ($task, @mounts) = @_;
    my $mounted = join '|', map { quotemeta substr $_->{point}, 1 } grep { $_->{point} ne '/' } @mounts;
    my ($upper) = grep { -d } map { $_->{point} eq '/' ? $_->{more} =~ /\bupperdir=([^,]+)/ : () } @mounts;
    my %is_own;
    my $home = sub {
        my ($folder, $found) = ("/$_[0]", '');
        while ($folder =~ s{/[^/]*$}{} && $folder !~ m{^(?:|/home|/opt|/var|/var/lib|(?:/var)?/tmp)$}) {
            $is_own{$folder} //= !grep { $upper ? !lstat "$upper$folder/$_" : ((lstat "$task->{root}$folder/$_")[9] // $since) < $since }
                entries("$task->{root}$folder");
            last if !$is_own{$folder};
            $found = $folder;
        }
        return $found;
    };
    storage(place => 'other', name => "container $task->{container}", folder => $task->{root}, key => "$task->{name}:", shown => '',
        is_container => 1, task => $task->{name}, written => $upper, home => $home,
        skip => $upper ? qr/^(?:run|$mounted)$/ : qr/$SYSTEM|^(?:$mounted)$/);
}

# What is mounted into the tasks that have a file system of their own, and that file system if it is a container's.
sub volumes {
    my @which = @_;
    my %of_node = map { inode($_) => 1 } grep { -e }
        qw(/ /etc /run /usr /var /var/lib /var/lib/consul /var/lib/docker /var/lib/nomad /var/log), $ALLOCATIONS;
    my %seen;
    for my $task (@which) {
        my @mounts = mounts($task) or next;
        my @for_data = $moves ? '/alloc/data' : ();
        for (@mounts) {
            my ($source, $point) = @$_{qw(source point)};
            next if $point eq '/' || $_->{options} !~ /^rw/ || $_->{type} =~ /tmpfs/ || $source =~ /$id/;
            next if $point =~ m{^/(?:(?:dev|proc|sys)(?:/|$)|etc/(?:hostname|hosts|resolv\.conf)$)};
            next if !-e "$task->{root}$point" || $of_node{inode("$task->{root}$point")};
            my $is_unnamed = $source =~ m{/[0-9a-f]{64}/_data$};
            push @for_data, $point if !$is_unnamed && -d "$task->{root}$point";
            next if $seen{"$_->{device} $source"}++;
            line('unnamed', $task->{name}, $point) if $is_unnamed;
            storage(place => $is_unnamed ? 'unnamed-volume' : 'volume', name => "mount $source", is_container => $is_unnamed,
                folder => "$task->{root}$point", key => "$task->{name}:$point", shown => $point, task => $task->{name});
        }
        my $is_used = grep { !is_empty("$task->{root}$_") } @for_data;
        $is_used ||= $moves && grep { -d "$task->{root}/local/$_" } entries("$task->{root}/local");
        line('unused', $task->{name}, $_) for $is_used ? () : @for_data;
        container($task, @mounts) if $task->{container};
    }
}

sub host_paths {
    storage(place => 'host-path', name => 'path ' . (abs_path($_) // $_), folder => $_, shown => $_) for @host_paths;
}

# Nomad removes a container some tenths of a second after its end. Until then its open root and mount namespace keep its files within
# reach.
sub watch {
    open my $look, '>>', "$ALLOCATIONS/$id/$LAST_LOOK" or return;
    flock $look, LOCK_EX | LOCK_NB or return;
    truncate $look, 0;
    select $look;
    find_tasks();
    for my $task (values %tasks) {
        $task->{mounts} = [mounts($task)];
        next if !$task->{is_isolated};
        open my $root, '<', "$task->{root}/." and open my $namespace, '<', "/proc/$task->{pid}/ns/mnt" or next;
        @$task{qw(root held)} = ('/proc/self/fd/' . fileno $root, [$root, $namespace]);
    }
    return if fork // 1;
    setpgrp;
    open $_, '+<', '/dev/null' for *STDIN, *STDOUT, *STDERR;
    $| = 1;
    for (my @running = values %tasks; @running; sleep 0.02) {
        my @ended = grep { !kill 0, $_->{pid} } @running or next;
        for my $task (grep { $_->{held} } @ended) {
            volumes($task);
            close $_ for @{$task->{held}};
        }
        @running = grep { my $task = $_; !grep { $_ == $task } @ended } @running;
    }
    own_disk();
    host_paths();
}

# The watcher has the lock until it is done.
sub watched {
    open my $look, '<', "$ALLOCATIONS/$id/$LAST_LOOK" or return;
    my $deadline = time + 10;
    sleep 0.05 until flock($look, LOCK_SH | LOCK_NB) || time > $deadline;
    print grep { /^file\t.*\t([\d.]+)$/ && $1 >= $since } <$look>;
}

sub processes_of_tasks {
    my %wanted = map { $_ => 1 } @ARGV[2 .. $#ARGV];
    return map { $_->{pid} } grep { $_->{allocation} eq $id && $wanted{$_->{task} // ''} } processes();
}

# A process may start another until it is stopped itself.
sub freeze {
    my $deadline = time + 5;
    my $is_stopped = sub { content("/proc/$_[0]/stat") =~ /.*\) [Tt] /s };
    while (time < $deadline) {
        my @running = grep { !$is_stopped->($_) } processes_of_tasks() or last;
        kill STOP => @running;
    }
    line($_) for grep { $is_stopped->($_) } processes_of_tasks();
}

# The tables of a network have the sockets of all its processes, with addresses as words in the processor's byte order.
sub listening {
    my @pids = @_;
    my @files = map { my $folder = "/proc/$_/fd"; map { readlink("$folder/$_") // () } entries($folder) } @pids;
    my %is_own = map { /^socket:\[(\d+)/ ? ($1 => 1) : () } @files;
    my %found;
    for my $table (qw(tcp tcp6 udp udp6)) {
        my $protocol = substr $table, 0, 3;
        for (split /\n/, content("/proc/$pids[0]/net/$table")) {
            my ($local, $state, $inode) = (split ' ')[1, 3, 9];
            next if !$is_own{$inode // ''} || $state ne ($protocol eq 'tcp' ? '0A' : '07');
            my ($words, $port) = split /:/, $local;
            my $address = inet_ntop($table =~ /6/ ? AF_INET6 : AF_INET, pack 'L*', map { hex } $words =~ /.{8}/g);
            $found{"$protocol $address " . hex $port} = 1;
        }
    }
    return sort keys %found;
}

sub sockets {
    my %pids;
    push @{$pids{$_->{task} // ''}}, $_->{pid} for grep { $_->{allocation} eq $id } processes();
    for my $task (sort keys %pids) {
        my @threads = map { my $folder = "/proc/$_/task"; map { "$folder/$_" } entries($folder) } @{$pids{$task}};
        my $works = grep { content("$_/stat") =~ /.*\) [RD] /s } @threads;
        line($task, $works ? 1 : 0, listening(@{$pids{$task}}));
    }
}

if ($mode eq 'processes') {
    line($_->{allocation}) for processes();
} elsif ($mode eq 'sockets') {
    sockets();
} elsif ($mode eq 'freeze') {
    freeze();
} elsif ($mode eq 'thaw') {
    kill CONT => processes_of_tasks();
} elsif ($mode eq 'watch') {
    watch();
} elsif ($mode eq 'watched') {
    watched();
} else {
    find_tasks();
    find_synced_files() if $trace;
    find_open_files();
    own_disk();
    volumes(@tasks{sort keys %tasks});
    host_paths();
}

# Finds the processes of a Nomad client's tasks to which an AppArmor profile denies something, however briefly they live.
#
#   start SECONDS   traces all processes that Nomad and containerd start from now on, in the background and for at most SECONDS
#   read            prints "STATE PROFILE PROGRAM" for each such process, separated by tabs. STATE is "failed" or "running": a
#                   process that has exited with 0 did not need what it was denied
#   stop            ends the tracing
#
# The kernel's log would not do: it drops messages, lacks those of rules that say "deny", and a node may not read it.
use strict;
use warnings;
use Config;
use Errno qw(EACCES EPERM);
use POSIX qw(setsid SIGKILL SIGSEGV SIGTRAP);

my $FILE = '/run/nonet-denials';
my $PTRACE = $Config{archname} =~ /^x86_64/ ? 101 : 117;
my ($CONT, $SYSCALL, $SEIZE, $LISTEN, $GET_SYSCALL_INFO) = (7, 24, 0x4206, 0x4208, 0x420e);
# PTRACE_O_TRACESYSGOOD, and PTRACE_O_TRACE with FORK, VFORK, CLONE and EXEC.
my $OPTIONS = 0x1f;
my ($EVENT_EXEC, $EVENT_STOP, $SYSCALL_EXIT, $ALL_CHILDREN) = (4, 128, 2, 0x40000000);

my %confined; # by thread: its process, profile, mode, program, and how often it has stopped at a system call
my %denied;   # by process: its line

sub content { open my $file, '<', shift or return ''; local $/; <$file> // '' }
sub ptrace { my ($request, $thread, $data) = @_; syscall($PTRACE, $request, $thread + 0, 0, $data + 0) == 0 }

sub save {
    open my $file, '>', "$FILE.new" or die "$FILE.new: $!\n";
    print $file map { join("\t", @$_) . "\n" } values %denied;
    close $file;
    rename "$FILE.new", $FILE;
}

# Docker's own profile is none that has attached by path: a task has it in production, too.
sub look_at {
    my ($thread) = @_;
    my $label = content("/proc/$thread/attr/apparmor/current") || content("/proc/$thread/attr/current");
    my ($profile, $mode) = $label =~ /^(.+) \((enforce|kill|mixed)\)$/;
    return delete $confined{$thread} if !$mode || $profile eq 'docker-default';
    my ($process) = content("/proc/$thread/status") =~ /^Tgid:\s*(\d+)/m or return;
    my $program = readlink("/proc/$thread/exe") // 'a program';
    $confined{$thread} = {process => $process, profile => $profile, mode => $mode, program => $program =~ tr/\t\n/ /r};
}

sub deny {
    my ($one) = @_;
    $denied{$one->{process}} //= ['running', @$one{qw(profile program)}];
    save;
}

sub was_refused {
    my ($thread) = @_;
    my $info = "\0" x 88;
    syscall($PTRACE, $GET_SYSCALL_INFO, $thread + 0, length $info, $info) > 0 or return;
    my ($operation, $result) = unpack 'C x23 q', $info;
    $operation == $SYSCALL_EXIT && ($result == -(EACCES) || $result == -(EPERM));
}

sub ended {
    my ($thread, $status) = @_;
    my $one = delete $confined{$thread};
    deny($one) if $one && $one->{mode} eq 'kill' && ($status & 0x7f) == SIGKILL;
    return unless $denied{$thread};
    if ($status) { $denied{$thread}[0] = 'failed' } else { delete $denied{$thread} }
    save;
}

sub stopped {
    my ($thread, $signal, $event) = @_;
    # The process is stopped as by SIGSTOP, and must stay so.
    return ptrace($LISTEN, $thread, 0) if $event == $EVENT_STOP && $signal != SIGTRAP;
    look_at($thread) if $event == $EVENT_EXEC || $event == $EVENT_STOP || $signal == SIGSEGV && !$confined{$thread};
    my $one = $confined{$thread};
    my $is_call = $signal == (SIGTRAP | 0x80);
    # The kernel ends a program with SIGSEGV if its profile forbids to load it.
    deny($one) if $one && ($is_call ? was_refused($thread) : $signal == SIGSEGV && !$one->{stops});
    $one->{stops}++ if $one && $is_call;
    # Only confined processes stop at each system call, and only until one is refused.
    ptrace($one && !$denied{$one->{process}} ? $SYSCALL : $CONT, $thread, $event || $is_call ? 0 : $signal);
}

# Repeats it until no thread is new, since one may start meanwhile. Returns how many it has seized.
sub seize {
    my @parents = grep { content("$_/comm") =~ /^(?:nomad|containerd)$/ } glob '/proc/[0-9]*';
    my (%seen, $seized);
    while (my @new = grep { !$seen{$_}++ } map { m{(\d+)$} } map { glob "$_/task/*" } @parents) {
        $seized += grep { ptrace($SEIZE, $_, $OPTIONS) } @new;
    }
    $seized;
}

sub start {
    my ($seconds) = @_;
    pipe my $from_tracer, my $to_caller or die "pipe: $!\n";
    if (fork // die "fork: $!\n") {
        close $to_caller;
        my $said = <$from_tracer> // "the tracer has ended\n";
        die $said if $said ne "ready\n";
        return;
    }
    setsid;
    open STDIN, '<', '/dev/null';
    open $_, '>', '/dev/null' for *STDOUT, *STDERR;
    alarm $seconds;
    save;
    open my $id, '>', "$FILE.pid" or exit 1;
    print $id $$;
    close $id;
    print $to_caller seize() ? "ready\n" : "cannot trace Nomad: $!\n";
    close $to_caller;
    while ((my $thread = waitpid -1, $ALL_CHILDREN) > 0) {
        my $status = ${^CHILD_ERROR_NATIVE};
        if (($status & 0xff) == 0x7f) { stopped($thread, $status >> 8 & 0xff, $status >> 16) } else { ended($thread, $status) }
    }
}

# The kernel lets all processes go on once their tracer has ended.
sub stop {
    my $tracer = content("$FILE.pid");
    kill TERM => $tracer if $tracer && content("/proc/$tracer/comm") eq "perl\n";
    unlink $FILE, "$FILE.pid";
}

my %commands = (start => \&start, read => sub { print content($FILE) }, stop => \&stop);
$commands{+shift}->(@ARGV);

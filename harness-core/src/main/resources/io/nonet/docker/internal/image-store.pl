# Keeps the unpacked images of a project. Runs in a container that has mounted the store at FOLDER; any number may run at once.
#
#   FOLDER users                    prints the containers that use an image
#   FOLDER claim KEY NAME USER…     notes that these containers use an image, and prints "busy WORDS" if another container works on it.
#                                   Otherwise it prints "whole"; or "missing", and this container works on it until it ends
#   FOLDER fill KEY                 unpacks a missing image, from the files of "docker save" in images/KEY/work/archive
#   FOLDER trim BYTES HOW ENDED…    forgets the users that have ended, and drops unused images until the rest fits into BYTES, unless
#                                   HOW is "pretend". Prints "kept|used|dropped BYTES NAME" for each image; BYTES is what its removal frees
#
# filled                exists unless the store is empty
# layers/LAYER/diff     a layer as overlay2 has it. LAYER is its digest, and how often an image has had it before: an overlay refuses
#                       the same folder twice
# layers/LAYER/bytes    its size. Written last, so the layer is damaged if anything in it has changed later
# images/KEY/layers     the image's layers
# images/KEY/image.tar  the image for "docker load", once it is complete. Each of its layers has only a file with the path of the real one
# images/KEY/name       its last name; the file's time is that of the last use
# images/KEY/users/ID   a container that uses it
use strict;
use warnings;
use Fcntl ':flock';
use List::Util qw(pairkeys pairvalues sum0);
use POSIX qw(WNOHANG pause);
use Time::HiRes qw(sleep stat time);

my ($store, $command, @arguments) = @ARGV;
my $SOCKET = '/run/nonet-store.sock';

sub content {
    open my $file, '<:raw', $_[0] or return '';
    local $/;
    return <$file> // '';
}

sub put {
    my ($path, $bytes) = @_;
    open my $file, '>:raw', $path or die "$path: $!\n";
    print $file $bytes and close $file or die "$path: $!\n";
}

sub entries {
    opendir my $folder, $_[0] or return;
    return sort grep { !/^\./ } readdir $folder;
}

sub run {
    open my $output, '-|', @_ or die "$_[0]: $!\n";
    my $printed = do { local $/; <$output> };
    close $output or die "$_[0] has failed\n";
    return $printed;
}

sub folders { -d or mkdir $_ or -d or die "$_: $!\n" for @_ }
sub remove { run('rm', '-rf', '--', @_) }
sub move { rename $_[0], $_[1] or die "$_[1]: $!\n" }
sub layers_of { split ' ', content("images/$_[0]/layers") }

# Nothing is added to the lists, and nothing is removed, without this lock. It is on the folder, so it needs no room on the disk.
sub lock_store {
    open my $lock, '<', '.' or die "$store: $!\n";
    flock $lock, LOCK_EX or die "$store: $!\n";
    return $lock;
}

sub is_whole {
    my $layer = "layers/$_[0]";
    return -s "$layer/bytes" && -d "$layer/diff" && run('find', "$layer/diff", '-cnewer', "$layer/bytes", '-print', '-quit') eq '';
}

# The layers that have to be unpacked. A damaged one gets another name, since tasks may still run on it.
sub lacking {
    my @lacking = grep { !is_whole($_) } @_;
    my $lock = lock_store();
    move("layers/$_", "layers/$_." . time) for grep { -e "layers/$_" && !is_whole($_) } @lacking;
    return @lacking;
}

sub claim {
    my ($key, $name, @users) = @_;
    my $image = "images/$key";
    {
        my $lock = lock_store();
        put('filled', '');
        folders('images', 'layers', $image, "$image/users");
        put("$image/users/$_", '') for @users;
        put("$image/name", $name);
    }
    open my $turn, '<', $image or die "$image: $!\n";
    local $SIG{ALRM} = sub { print 'busy ', content("$image/work/progress"); exit };
    alarm 2;
    flock $turn, LOCK_EX or die "$image: $!\n";
    alarm 0;
    return print 'whole' if -s "$image/image.tar" && !lacking(layers_of($key));
    # This child keeps the lock until the container ends.
    pause() unless fork // die "fork: $!\n";
    remove("$image/image.tar", "$image/work");
    folders("$image/work", "$image/work/archive");
    put("$image/work/progress", 'your engine sends it');
    print 'missing';
}

# Calls the engine that unpacks layers, and returns the last object of its answer.
sub engine {
    my ($path, @options) = @_;
    my $answer = run(qw(curl --silent --show-error --unix-socket), $SOCKET, @options, "http://engine$path");
    my $last = JSON::PP::decode_json((split /\n/, $answer)[-1] // '{}');
    my $error = ref $last eq 'HASH' && ($last->{error} // $last->{message});
    die "$error\n" if $error;
    return $last;
}

# An engine with a folder of its own, so that it cannot touch the store. Its mounts would keep its layers from being moved there.
sub start_engine {
    my ($work) = @_;
    my $log = '/run/nonet-store.log';
    my $engine = fork // die "fork: $!\n";
    if (!$engine) {
        open STDOUT, '>', $log and open STDERR, '>&', \*STDOUT or die "$log: $!\n";
        exec qw(unshare --mount dockerd --storage-driver overlay2 --bridge none --iptables=false --ip-forward=false --log-level error),
            '--data-root', "$store/$work/engine", '--host', "unix://$SOCKET";
    }
    until (-S $SOCKET && system('curl', '--silent', '--output', '/dev/null', '--unix-socket', $SOCKET, 'http://engine/_ping') == 0) {
        die content($log) if waitpid($engine, WNOHANG);
        sleep 0.02;
    }
    return $engine;
}

sub unpack_layer {
    my ($file, $layer, $folder) = @_;
    my $id = engine('/images/create?fromSrc=-', qw(--request POST --header Expect: --upload-file), $file)->{status};
    my $image = engine("/images/$id/json");
    die "the layer $file has another checksum than the image says\n" if $image->{RootFS}{Layers}[0] ne 'sha256:' . $layer =~ s/-.*//r;
    folders($folder);
    move($image->{GraphDriver}{Data}{UpperDir}, "$folder/diff");
    engine("/images/$id", '--request', 'DELETE');
}

sub archive_of {
    my $tar = Archive::Tar->new;
    while (my ($name, $bytes) = splice @_, 0, 2) {
        $tar->add_data($name, $bytes, {mtime => 1, mode => 0644, uid => 0, gid => 0, uname => '', gname => ''});
    }
    return $tar->write;
}

sub write_image {
    my ($path, $configuration, @layers) = @_;
    my @files = map { ("$_.tar" => archive_of(layer => "$store/layers/$_/diff")) } @layers;
    $configuration->{rootfs}{diff_ids} = [map { 'sha256:' . Digest::SHA::sha256_hex($_) } pairvalues(@files)];
    my $json = JSON::PP->new->utf8->canonical;
    my $manifest = [{Config => 'image.json', Layers => [pairkeys(@files)]}];
    put($path, archive_of('manifest.json' => $json->encode($manifest), 'image.json' => $json->encode($configuration), @files));
}

sub fill {
    my ($key) = @_;
    require Archive::Tar;
    require Digest::SHA;
    require JSON::PP;
    my $work = "images/$key/work";
    my $manifest = JSON::PP::decode_json(content("$work/archive/manifest.json"))->[0];
    my $configuration = JSON::PP::decode_json(content("$work/archive/$manifest->{Config}"));
    my (%times, %file);
    my @layers = map { /^sha256:([0-9a-f]{64})$/ or die "a layer has no checksum\n"; "$1-" . $times{$1}++ }
        @{$configuration->{rootfs}{diff_ids} // []};
    @file{@layers} = map { "$work/archive/$_" } @{$manifest->{Layers} // []};
    {
        my $lock = lock_store();
        put("images/$key/layers", "@layers");
    }
    my @lacking = lacking(@layers);
    if (@lacking) {
        my $engine = start_engine($work);
        for my $at (0 .. $#lacking) {
            put("$work/progress", 'unpacking layer ' . ($at + 1) . ' of ' . @lacking);
            unpack_layer($file{$lacking[$at]}, $lacking[$at], "$work/$lacking[$at]");
        }
        kill KILL => $engine;
        waitpid $engine, 0;
    }
    remove("$work/archive");
    put("$work/$_/bytes", run(qw(du --summarize --block-size=1), "$work/$_/diff") =~ s/\s.*//sr) for @lacking;
    write_image("$work/image.tar", $configuration, @layers);
    # After a loss of power, what has its name in the store is whole.
    run('sync', @lacking ? '--file-system' : (), "$work/image.tar");
    {
        my $lock = lock_store();
        # Another image may have brought the same layer meanwhile.
        move("$work/$_", "layers/$_") for grep { !-e "layers/$_" } @lacking;
        move("$work/image.tar", "images/$key/image.tar");
    }
    remove($work);
}

sub users { entries("images/$_[0]/users") }

sub remove_abandoned_work {
    my ($image) = @_;
    open my $turn, '<', $image or return;
    remove("$image/work") if -e "$image/work" && flock $turn, LOCK_EX | LOCK_NB;
}

sub trim {
    my ($limit, $how, @ended) = @_;
    my $lock = lock_store();
    my %has_ended = map { $_ => 1 } @ended;
    my %bytes = map { $_ => content("layers/$_/bytes") || 0 } entries('layers');
    my @images = map {
        {key => $_, name => content("images/$_/name"), time => (stat "images/$_/name")[9] // 0, layers => [layers_of($_)],
            is_used => scalar(grep { !$has_ended{$_} } users($_)), is_complete => -s "images/$_/image.tar" ? 1 : 0}
    } entries('images');
    my %holders;
    for my $image (@images) {
        my %own = map { $_ => 1 } @{$image->{layers}};
        $image->{layers} = [grep { $own{$_} || ($image->{is_used} && $own{s/\..*//r}) } keys %bytes];
        $holders{$_}++ for @{$image->{layers}};
    }
    my $size = sum0 @bytes{keys %holders};
    my @paths = map { "layers/$_" } grep { !$holders{$_} } keys %bytes;
    for my $image (sort { !!$a->{is_used} <=> !!$b->{is_used} || $a->{is_complete} <=> $b->{is_complete} || $a->{time} <=> $b->{time} } @images) {
        my @last = grep { !--$holders{$_} } @{$image->{layers}};
        my $freed = sum0 @bytes{@last};
        my $state = $image->{is_used} ? 'used' : $size > $limit || !$limit || !$image->{is_complete} ? 'dropped' : 'kept';
        my $work = "images/$image->{key}/work";
        my ($unfinished) = -e $work && ($state eq 'dropped' || $how eq 'pretend') ? `du -sk $work 2>/dev/null` =~ /^(\d+)/ : ();
        print "$state ", $freed + 1024 * ($unfinished // 0), " $image->{name}\n";
        if ($state eq 'dropped') {
            $size -= $freed;
            push @paths, "images/$image->{key}/image.tar", "images/$image->{key}", map { "layers/$_" } @last;
        } else {
            push @paths, map { "images/$image->{key}/users/$_" } grep { $has_ended{$_} } users($image->{key});
            remove_abandoned_work("images/$image->{key}") if $how ne 'pretend';
        }
    }
    return if $how eq 'pretend';
    remove(@paths);
    unlink 'filled' if !grep { -d } map { "images/$_->{key}" } @images;
}

chdir $store or die "$store: $!\n";
my %commands = (claim => \&claim, fill => \&fill, trim => \&trim, users => sub { print "$_\n" for map { users($_) } entries('images') });
$commands{$command}->(@arguments);

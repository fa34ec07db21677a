package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.Disk.File;

/** A file, its fate, and the client on which it was written. */
public record FileOutcome(File file, FileFate fate, String client) {}

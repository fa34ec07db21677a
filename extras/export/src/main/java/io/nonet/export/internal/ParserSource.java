package io.nonet.export.internal;

import picocli.CommandLine;

/** The parsers of the commands. They are a service, since the package that lists the commands depends on this one. */
public interface ParserSource {
    CommandLine of(String name);
}

/** A repository of job files, as {@code nonet.yaml} and Git describe it. Needs no cluster. */
@NullMarked
package io.nonet.cli.repository;

import org.jspecify.annotations.NullMarked;

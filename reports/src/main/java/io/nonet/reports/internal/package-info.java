/** What other modules find as services; not part of the API. */
@NullMarked
package io.nonet.reports.internal;

import org.jspecify.annotations.NullMarked;

/** Web pages in a single file each: styles, scripts and data are inside, and the pages of runs send no requests. */
@NullMarked
package io.nonet.reports.internal.html;

import org.jspecify.annotations.NullMarked;

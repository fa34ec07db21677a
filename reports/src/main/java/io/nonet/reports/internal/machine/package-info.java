/** Reports for other programs: JSON, Markdown, JUnit XML, Open Test Reporting. */
@NullMarked
package io.nonet.reports.internal.machine;

import org.jspecify.annotations.NullMarked;

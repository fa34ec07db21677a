/** What goes into Nonet's Docker images: their recipes, and the programs that are downloaded for them. It needs no engine. */
@NullMarked
package io.nonet.image.internal;

import org.jspecify.annotations.NullMarked;

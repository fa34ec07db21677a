/** Takes the values of a template out of the Terraform module that renders it. */
@NullMarked
package io.nonet.pipeline.internal.terraform;

import org.jspecify.annotations.NullMarked;

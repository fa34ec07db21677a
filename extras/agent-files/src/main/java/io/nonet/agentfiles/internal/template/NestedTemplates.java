package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Fills the templates that an expression contains. Templates contain expressions in turn, so each expression is given this. */
interface NestedTemplates {
    /** The value of a string literal, which may have interpolations. */
    JsonNode value(String text, Language language, Scope scope);

    /** The result of Terraform's {@code templatefile} with these arguments. */
    JsonNode file(List<JsonNode> arguments, Scope scope);

    /** The text of a whole template, as Ansible's lookup returns it. */
    JsonNode text(String file, String text, Language language, Scope scope);
}

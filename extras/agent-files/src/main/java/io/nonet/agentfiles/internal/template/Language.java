package io.nonet.agentfiles.internal.template;

/** The template languages whose expressions Nonet can evaluate. */
enum Language {
    /** Jinja as Ansible runs it, which drops the line feed after a statement. */
    ANSIBLE,
    /** Jinja. It also takes the tags of Go's templates and of ERB, of which it computes only plain names. */
    JINJA,
    TERRAFORM
}

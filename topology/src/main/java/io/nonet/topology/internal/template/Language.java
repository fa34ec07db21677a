package io.nonet.topology.internal.template;

/** The languages whose expressions are computed. */
enum Language {
    /** Jinja as Ansible runs it, which drops the line feed after a statement. */
    ANSIBLE,
    /** Also takes the tags of Go's templates and of ERB, of which it computes only plain names. */
    JINJA,
    TERRAFORM
}

package io.nonet.jobs.internal.render;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TemplateLineTest {
    @Test
    void commentsAndHeredocsAreNoHcl() {
        assertThat(TemplateLine.hcl("/*\n[[ .a ]]\n*/\na = 1 # <<E\nb = <<E\n${c}\nE\nd = 1\n// e"))
                .containsExactly("", "", "", "a = 1 # <<E", "b = <<E", "", "", "d = 1", "");
    }

    @Test
    void aCommentMayFollowTheBraceOfABlock() {
        assertThat(TemplateLine.of("check { # health\ntype = 1"))
                .map(TemplateLine::block)
                .containsExactly("", "check");
    }
}

package io.nonet.jobs.internal.model;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A template language from which people render job files, with the patterns by which a line shows it. The first that fits is the likeliest. */
public enum TemplateLanguage {
    PACK(
            "a template of a Nomad pack",
            "\\[\\[-?\\s*+(?:var \"|meta \"|template \"|[^\\[\\]\\n]{0,200}(?:\\.my\\.|\\.nomad_pack|\\(var \"))"),
    LEVANT(
            "a template for Levant",
            "\\[\\[-?\\s*+(?:[.$]\\w|(?:if|else|range|end|with|or|define|env|consulKey\\w*+|fileContents|timeNow\\w*+)\\b)"),
    GO("a Go template", "\\{\\{-?\\s*+(?:[.$]\\w|(?:if|range|with|env|getenv|key|keyOrDefault)\\s++[.$\"(]|end\\b)"),
    JINJA("a Jinja template", "\\{%|\\{\\{-?\\s*+[\\w('\"]"),
    TERRAFORM(
            "a Terraform template",
            "(?<!%)%\\{~?\\s*+(?:if|for|else|end)|(?<!\\$)\\$\\{(?!(?:attr|meta|node|env|var|local|device|secret|path)[.\\[])[a-z][\\w.]*+(?:}|\\([a-z][\\w.]*+\\)})"),
    ENVSUBST("a template for envsubst", "(?<!\\$)\\$\\{(?!NOMAD_)[A-Z]\\w*+(?::?-[^}$]*+)?}|= *+\\$[A-Z]");

    private final String words;
    private final Pattern sign;

    TemplateLanguage(String words, String sign) {
        this.words = words;
        this.sign = Pattern.compile(sign);
    }

    /** Returns a text such as "a Jinja template". */
    public String words() {
        return words;
    }

    public boolean isIn(String text) {
        return sign.matcher(text).find();
    }

    /** The likeliest that has a sign in any of these texts. */
    public static Optional<TemplateLanguage> of(List<String> texts) {
        return Stream.of(values())
                .filter(language -> texts.stream().anyMatch(language::isIn))
                .findFirst();
    }
}

package io.nonet.jobs.internal.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Redaction;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretValuesTest {
    private static final String JOB = "job \"postgres\" {\n  meta { a = \"db42\", b = \"in-the-file\" }\n}";

    @ParameterizedTest
    @CsvSource(textBlock = """
            a1b,            false, false
            hunter2,        true,  true
            xKqT,           true,  true
            info,           false, true
            8080,           false, true
            v1.2.3,         false, true
            500ms,          false, true
            db42,           false, false
            nomad,          false, false
            password,       true,  true
            12345678,       true,  true
            in-the-file,    true,  true
            postgres,       false, false
            nomad-client-0, false, false
            """)
    void hidesAllButShortOrdinaryTextsAndNames(String text, boolean asValue, boolean asPassword) {
        assertThat(new SecretValues(JOB).addValues(List.of(text)).texts().contains(text))
                .isEqualTo(asValue);
        assertThat(new SecretValues(JOB).addPasswords(List.of(text)).texts().contains(text))
                .isEqualTo(asPassword);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            say "it" \\ twice                  | say \\"it\\" \\\\ twice
            say "it" twice                     | say \\\\\\"it\\\\\\" twice
            a<b>&c-long                        | a\\u003cb\\u003e\\u0026c-long
            grün-und-blau                      | gr\\u00fcn-und-blau
            `wide   and\tapart`                | wide and apart
            `wide   and\tapart`                | wide   and\\tapart
            `grün\t"und" blau`                 | gr\\xc3\\xbcn\\x09\\"und\\" blau
            back\\\\slash\\tand-tab               | `back\\slash\tand-tab`
            it's a secret                      | it'\\''s a secret
            p@ss/w rd+1                        | p%40ss%2Fw+rd%2B1
            hunter2hunter2                     | aHVudGVyMmh1bnRlcjI=
            ["first-value", "second-value"]    | second-value
            {db = {password = "nested-value"}} | nested-value
            {"a": "{\\"b\\": \\"twice-deep\\"}"} | twice-deep
            {"tok-8f3a91c2": "me"}             | tok-8f3a91c2
            {"pin": 123456789012345678901234}  | 123456789012345678901234
            password: 'from-yaml'              | from-yaml
            export TOKEN="from-shell"          | from-shell
            postgres://me:p%40ss@db/shop       | p@ss
            """)
    void hidesAValueAsItComesOutAgain(String given, String printed) {
        assertThat(hidden(given, "(" + printed + ")")).isEqualTo("([redacted])");
    }

    @Test
    void hidesAValueOfSeveralLinesAsAWholeAndLineByLine() {
        assertThat(hidden("first line\r\n  second line\n", "1 first line\n2 second line"))
                .isEqualTo("1 [redacted]\n2 [redacted]");
        assertThat(hidden("abc\ndef\nghi\n", "abc\ndef\nghi, abc\\ndef\\nghi, abc def ghi"))
                .isEqualTo("[redacted], [redacted], [redacted]");
    }

    @Test
    void leavesTheKeysAndOrdinaryLeavesOfJson() {
        String output = "requests: 1024 failed on nomad-client-0, true";
        assertThat(hidden("{\"requests\": 1024, \"on\": [\"failed\", \"nomad-client\", true]}", output))
                .isEqualTo(output);
    }

    private static String hidden(String value, String text) {
        return Redaction.of(SecretValues.toHide(List.of(value))).apply(text);
    }
}

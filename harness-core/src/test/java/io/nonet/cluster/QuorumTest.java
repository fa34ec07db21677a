package io.nonet.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Quorum.Absence;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumTest {
    /** Each letter is a server. Those of one word under "together" reach each other; one that is in none does not work. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                  | servers | voters | together | away | absence | is refused
            one of three restarts                   | abc     | abc    | abc      | a    | RESTART | false
            one of three leaves                     | abc     | abc    | abc      | a    | LEAVE   | false
            one of three is wiped                   | abc     | abc    | abc      | a    | WIPE    | false
            two of three are wiped                  | abc     | abc    | abc      | ab   | WIPE    | true
            all are wiped                           | abc     | abc    | a        | abc  | WIPE    | false
            a restart beside an isolated server     | abc     | abc    | ac b     | c    | RESTART | true
            a departure beside an isolated server   | abc     | abc    | ac b     | c    | LEAVE   | true
            the same once that has lost its vote    | abc     | ac     | ac b     | c    | LEAVE   | true
            a restart while one has no vote yet     | abc     | ac     | abc      | c    | RESTART | true
            the isolated server itself leaves       | abc     | abc    | ac b     | b    | LEAVE   | false
            the dead server itself is wiped         | abc     | abc    | ac       | b    | WIPE    | false
            the bridge restarts                     | abc     | abc    | ab bc    | b    | RESTART | true
            an end of the bridge restarts           | abc     | abc    | ab bc    | a    | RESTART | false
            five spare one beside a dead one        | abcde   | abcde  | abcd     | a    | LEAVE   | false
            five spare none beside two dead ones    | abcde   | abcde  | abc      | a    | RESTART | true
            the only server restarts                | a       | a      | a        | a    | RESTART | false
            one of two leaves                       | ab      | ab     | ab       | a    | LEAVE   | false
            one of two is wiped                     | ab      | ab     | ab       | a    | WIPE    | true
            a restart without a quorum              | abc     | abc    | a        | a    | RESTART | false
            a voter leaves without a quorum         | abc     | abc    | a        | b    | LEAVE   | true
            a lost one is replaced after peers.json | abc     | a      | a        | b    | LEAVE   | false
            """)
    void refusesWhatCostsTheQuorum(
            String name,
            String servers,
            String voters,
            String together,
            String away,
            Absence absence,
            boolean isRefused) {
        Map<String, Set<String>> reached = new HashMap<>();
        for (String side : together.split(" ", -1)) {
            letters(side).forEach(one -> reached.computeIfAbsent(one, any -> new HashSet<>())
                    .addAll(letters(side)));
        }
        Quorum quorum = new Quorum("Nomad", letters(servers), letters(voters), reached);

        assertThat(quorum.lossBy(Set.copyOf(letters(away)), absence).isPresent())
                .as(name)
                .isEqualTo(isRefused);
    }

    private static List<String> letters(String word) {
        return word.chars().mapToObj(Character::toString).toList();
    }
}

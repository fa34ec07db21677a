package io.nonet.cluster.internal.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.Member;
import io.nonet.client.MemberStatus;
import io.nonet.client.RaftServer;
import io.nonet.cluster.internal.running.Quorum.Absence;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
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
        Quorum quorum = quorum(servers, voters, together);

        assertThat(quorum.lossBy(Set.copyOf(letters(away)), absence).isPresent())
                .as(name)
                .isEqualTo(isRefused);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                         | servers | voters | together | what the loss names
            one of three is off            | abc     | abc    | ab       |
            two of three are off           | abc     | abc    | a        | Down: b, c.
            one is off and one has no vote | abc     | ab     | ac       | Down: b. Without a vote: c.
            only the last voter is left    | abc     | a      | a        |
            no side has a majority         | abcde   | abcde  | ab cd e  | network: a, b, c, d, e.
            a bridge joins the sides       | abc     | abc    | ab bc    |
            two voters were replaced       | ade     | abc    | ade      | Down: b, c. Without a vote: d, e.
            """)
    void countsVotersThatWorkTogether(
            String name, String servers, String voters, String together, @Nullable String named) {
        Optional<String> loss = quorum(servers, voters, together).loss();
        if (named == null) {
            assertThat(loss).as(name).isEmpty();
        } else {
            assertThat(loss).as(name).get().asString().endsWith(named);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                          | voters | together | wiped | holds
            one is wiped beside a dead one  | abc    | ac       | c     | false
            the dead one has lost its vote  | ac     | ac       | c     | true
            one is wiped, and the rest work | abc    | abc      | c     | true
            five have two dead ones         | abcde  | abc      | c     | false
            """)
    void aLeaderStaysOnlyIfItDoesNotNeedAWipedServer(
            String name, String voters, String together, String wiped, boolean holds) {
        Quorum quorum = quorum("abcde", voters, together);

        assertThat(quorum.holds()).isTrue();
        assertThat(quorum.holdsWithout(Set.copyOf(letters(wiped)))).as(name).isEqualTo(holds);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                   | id in Raft    | own id | is wiped
            it was wiped             | old           | new    | true
            it was restarted         | old           | old    | false
            Raft protocol 2          | 10.0.0.3:4647 | new    | false
            it does not tell its id  | old           |        | false
            """)
    void knowsAWipedServerByItsOwnId(String name, String inRaft, @Nullable String own, boolean isWiped) {
        RaftServer peer = new RaftServer(inRaft, "c.global", "10.0.0.3:4647", false, true);
        List<Member> members = List.of(
                new Member("a", "10.0.0.1", 4648, Map.of("id", "of a"), MemberStatus.ALIVE),
                new Member("c", "10.0.0.3", 4648, own == null ? Map.of() : Map.of("id", own), MemberStatus.ALIVE));

        assertThat(Quorums.hasAnotherId(peer, "c", members)).as(name).isEqualTo(isWiped);
    }

    private static Quorum quorum(String servers, String voters, String together) {
        Map<String, Set<String>> reached = new HashMap<>();
        for (String side : together.split(" ", -1)) {
            letters(side)
                    .forEach(one ->
                            reached.computeIfAbsent(one, any -> new HashSet<>()).addAll(letters(side)));
        }
        return new Quorum("Nomad", letters(servers), letters(voters), reached);
    }

    private static List<String> letters(String word) {
        return word.chars().mapToObj(Character::toString).toList();
    }
}

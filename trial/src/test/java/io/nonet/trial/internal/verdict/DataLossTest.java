package io.nonet.trial.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Disk.Place;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.TestingGroups;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataLossTest {
    /** The content of a file at the instance's start, before the disturbance, and in the replacement; empty if it is not there. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            DATA,      alloc/data/orders,        ,   ab, a,  data
            DATA,      alloc/data/journal.log,   a,  ab,  ,  data
            DATA,      alloc/data/counter,       1,  2,   ,  data
            VOLUME,    /srv/db/base,             a,  a,  b,  data
            LOCAL,     app/local/orders,         a,  ab,  ,  data
            OTHER,     /var/lib/db/orders,       ,   a,   ,  data
            HOST_PATH, /var/tmp/shop/orders,     a,  ab,  ,  data
            DATA,      alloc/data/settings,      a,  a,  b,  other
            DATA,      alloc/data/cache/7.png,   ,   a,   ,  other
            VOLUME,    /srv/access.log,          a,  ab,  ,  other
            LOCAL,     app/local/app.log,        a,  ab, a,  other
            HOST_PATH, /var/tmp/shop/shop.log,   a,  ab,  ,  other
            DATA,      alloc/data/orders,        ,   ab, ab, nothing
            LOCAL,     app/local/shop.sqlite,    1,  2,  3,  data
            LOCAL,     app/local/heartbeat,      1,  2,  3,  other
            HOST_PATH, /tmp/heartbeat,           1,  2,  3,  other
            UNNAMED_VOLUME, /config/saved.json,  a,  a,  b,  other
            LOCAL,     app/local/settings,       a,  a,  b,  nothing
            DATA,      alloc/data/postmaster.pid, ,  1,   ,  nothing
            """)
    void tellsDataFromOtherFiles(Place place, String path, String atStart, String before, String after, String lost) {
        DataLoss loss = DataLoss.of(
                Map.of("old", disk("old", "old disk", place, path, atStart)),
                List.of(disk("old", "old disk", place, path, before)),
                List.of(disk("new", "new disk", place, path, after)));

        assertThat(loss.data().containsKey(path)).isEqualTo(lost.equals("data"));
        assertThat(loss.others().containsKey(path)).isEqualTo(lost.equals("other"));
    }

    @Test
    void aReplacementWithTheSameStorageHasItsData() {
        assertThat(loss("shared", "abc").withData()).contains(true);
        assertThat(loss("other", "abc").withData()).contains(false);
        assertThat(loss("shared", null).smaller()).as("the file is gone").containsExactly("/orders");
    }

    @Test
    void onlyTheUsersCheckMakesLostDataANote() {
        Group group = TestingGroups.group("'Count':1");

        assertThat(Findings.anyFailure(loss("other", "a").findings(group, false)))
                .isTrue();
        assertThat(loss("other", "a").findings(group, true))
                .extracting(Finding::kind)
                .containsExactly(Finding.NOTE);
    }

    private static DataLoss loss(String storageAfter, @Nullable String after) {
        return DataLoss.of(
                Map.of(),
                List.of(disk("old", "shared", Place.VOLUME, "/orders", "ab")),
                List.of(disk("new", storageAfter, Place.VOLUME, "/orders", after)));
    }

    private static Disk disk(String id, String storage, Place place, String path, @Nullable String content) {
        return new Disk(
                TestingJob.allocation(id, "g", "client", "running", Map.of()),
                Set.of(storage),
                content == null ? Map.of() : Map.of(path, new File(path, place, storage, content.length(), content)),
                List.of());
    }
}

package io.nonet.pipeline.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobSettingsTest {
    private Settings settings = Settings.NONE;

    @TempDir
    private Path folder;

    @Test
    void aSingleKeyOverridesTheSameKeyFromAFile() throws IOException {
        give(InputKeys.KEY_FILE, file("keys", "# levels\nshop/level=info\nshop/url=a=b\n"));
        give(InputKeys.KEY, "shop/level=debug");

        assertThat(needs().consulKeys()).isEqualTo(Map.of("shop/level", "debug", "shop/url", "a=b"));
    }

    @Test
    void readsTheOutputOfConsulKvExport() throws IOException {
        give(
                InputKeys.KEY_FILE,
                file("keys.json", "[{\"key\": \"shop/level\", \"flags\": 0, \"value\": \"aW5mbw==\"}]"));

        assertThat(needs().consulKeys()).isEqualTo(Map.of("shop/level", "info"));
    }

    @Test
    void mergesItemsOfOneNomadVariable() throws IOException {
        give(
                InputKeys.NOMAD_VARIABLE_FILE,
                file("var.json", "{\"Path\": \"nomad/jobs/web\", \"Items\": {\"user\": \"me\"}}"));
        give(InputKeys.NOMAD_VARIABLE_FILE, file("vars", "nomad/jobs/web/host=db\n"));
        give(InputKeys.NOMAD_VARIABLE, "nomad/jobs/web/password=secret");

        assertThat(needs().nomadVariables())
                .isEqualTo(Map.of("nomad/jobs/web", Map.of("user", "me", "host", "db", "password", "secret")));
        assertThat(needs().toString()).doesNotContain("secret");
    }

    @Test
    void showsNoValueInAnErrorMessage() throws IOException {
        give(InputKeys.KEY_FILE, file("keys", "a=b\nsecret\n"));

        assertThatThrownBy(this::needs)
                .isInstanceOf(JobFileException.class)
                .hasMessage(folder.resolve("keys") + ":2: expected PATH=VALUE");
    }

    @Test
    void acceptsAFolderOrNothingForAHostVolume() {
        give(InputKeys.VOLUME, "data=" + folder);
        give(InputKeys.VOLUME, "scratch=");
        assertThat(needs().hostVolumes()).isEqualTo(Map.of("data", folder, "scratch", Path.of("")));

        give(InputKeys.VOLUME, "data=" + folder.resolve("missing"));
        assertThatThrownBy(this::needs).hasMessageEndingWith("expected a folder for host volume data, found none");
    }

    @Test
    void refusesAPathAsNameOfAHostVolume() {
        give(InputKeys.VOLUME, "..=");

        assertThatThrownBy(this::needs).isInstanceOf(JobFileException.class).hasMessageStartingWith("Host volume '..'");
    }

    private JobNeeds needs() {
        return JobSettings.apply(settings, new JobFile("web.nomad", "job \"web\" {}"))
                .needs();
    }

    private void give(Key key, String text) {
        List<Setting.Given> values = new ArrayList<>(settings.byName()
                .getOrDefault(key.name(), Setting.of(key, List.of()))
                .values());
        values.addAll(Setting.of(key, List.of(text)).values());
        settings = settings.without(List.of(key)).with(List.of(new Setting(key, 0, values)));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}

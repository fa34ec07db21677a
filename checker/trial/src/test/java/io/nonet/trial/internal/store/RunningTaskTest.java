package io.nonet.trial.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.testing.TestingJob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunningTaskTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final List<TaskBlock> BLOCKS =
            JobReader.read(TestingJob.job("""
            {'Name':'g','Tasks':[{'Name':'db','Driver':'exec',
            'Config':{'command':'redis-server','args':['--requirepass','${RENDERED}']},
            'Env':{'RENDERED':'overridden','PLAIN':'${NOMAD_TASK_DIR}/x'},
            'Templates':[{'DestPath':'secrets/env','Envvars':true,'EmbeddedTmpl':'RENDERED={{ key 1 }}'}]}]}""")).groups().get(0).tasks();

    @Test
    void aTaskThatOverwroteItsArgumentsHasThemFromItsJobAndTemplates() {
        RunningTask task = read("""
                [{'name':'db','process':7,'folder':'/','variables':['NOMAD_TASK_DIR=/local'],
                'processes':[{'name':'redis-server','arguments':['redis-server *:6379'],'variables':['   ']}]},
                {'name':'connect-proxy-db'}]""");

        assertThat(task.variable("PLAIN")).contains("/local/x");
        assertThat(new Redis().logins(task)).containsExactly(new Login("", "hunter2", ""));
        assertThat(task + " " + task.programs() + new Redis().logins(task)).doesNotContain("hunter2");
    }

    @Test
    void aContainerHasWhatDockerGaveIt() {
        RunningTask task = read("""
                [{'name':'db','process':7,'folder':'/','variables':['NOMAD_ALLOC_ID=a','A=b=c'],'arguments':['--requirepass','given'],
                'processes':[{'name':'redis-server','arguments':['redis-server *:6379'],'variables':['A=later']}]}]""");

        assertThat(task.variable("A")).contains("b=c");
        assertThat(new Redis().logins(task)).containsExactly(new Login("", "given", ""));
    }

    private static RunningTask read(String tasks) {
        List<RunningTask> read = RunningTask.of(BLOCKS, "a", arguments -> {
            try {
                return JSON.readTree(
                        arguments.equals(List.of("files", "7", "/", "secrets/env"))
                                ? "[\"RENDERED=hunter2\\n\"]"
                                : arguments.get(0).equals("tasks") ? tasks.replace('\'', '"') : "[]");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        assertThat(read).hasSize(1);
        return read.get(0);
    }
}

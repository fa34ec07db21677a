package io.nonet.digitalocean.fake;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds the reapers of a test, by their working directory. Only on Linux. */
public final class RunningReapers {
    private RunningReapers() {}

    /** @param folder has the test's own cache */
    public static List<ProcessHandle> in(Path folder) {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        process.info().commandLine().orElse("").contains(" io.nonet.digitalocean.internal.Reaper "))
                .filter(process -> worksIn(process, folder))
                .toList();
    }

    private static boolean worksIn(ProcessHandle process, Path folder) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(folder.toRealPath());
        } catch (IOException ended) {
            return false;
        }
    }
}

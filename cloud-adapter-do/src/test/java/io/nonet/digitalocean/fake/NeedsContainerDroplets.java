package io.nonet.digitalocean.fake;

import io.nonet.docker.internal.EngineChoice;
import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips a test, and says why, on a host where containers cannot stand in for droplets. */
public final class NeedsContainerDroplets implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        String architecture = System.getProperty("os.arch");
        if (!List.of("amd64", "x86_64").contains(architecture)) {
            return ConditionEvaluationResult.disabled(
                    "droplets run programs for amd64, and this host is " + architecture);
        }
        String engine = String.valueOf(EngineChoice.open().infoCmd().exec().getOperatingSystem());
        if (!System.getProperty("os.name").equals("Linux") || engine.contains("Docker Desktop")) {
            return ConditionEvaluationResult.disabled(
                    "it connects to containers by their addresses, which an engine in a virtual machine does not route");
        }
        return ConditionEvaluationResult.enabled("containers can be droplets");
    }
}

package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.pipeline.internal.request.InputKeys;
import io.nonet.pipeline.internal.terraform.TerraformCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the other values with which Terraform deploys a job, as far as a change may affect them. Each set becomes a job.
 *
 * <p>Each further call of a template, each {@code module} block that calls its module, and {@code hcl2.vars} are tried if that module or
 * the job has changed. The changed {@code .tfvars} of another environment go on top of {@code terraform.tfvars} and {@code *.auto.tfvars}
 * only, and a required value that they lack becomes a placeholder.
 */
final class TerraformVariants {
    private final JobsFile file;
    private final ChangedInputs inputs;
    private final TerraformCode code;

    TerraformVariants(JobsFile file, ChangedInputs inputs, TerraformCode code) {
        this.file = file;
        this.inputs = inputs;
        this.code = code;
    }

    List<JobEntry> of(JobEntry job) {
        if (job.files().size() != 1) {
            return List.of();
        }
        return job.render()
                .map(command -> ofTemplate(job, command))
                .orElseGet(() -> ofPlainFile(job))
                .filter(inputs::feed)
                .toList();
    }

    private Stream<JobEntry> ofTemplate(JobEntry job, String command) {
        List<TerraformCode.Call> calls =
                Render.usesTerraform(command) ? code.calls(job.files().get(0)) : List.of();
        return calls.stream()
                .skip(1)
                .filter(call -> isWanted(call.files())
                        && call.tfvars().map(inputs::isChanged).orElse(true))
                .map(call -> job.variant(
                        call.name(),
                        Optional.of(Render.withCall(command, call)),
                        patterns(Stream.concat(call.files().stream(), call.tfvars().stream()))));
    }

    /** Nomad refuses a variable that the file does not declare, whatever its value. */
    private Stream<JobEntry> ofPlainFile(JobEntry job) {
        Path path = job.files().get(0);
        return code.resources(path).stream()
                .filter(resource -> isWanted(resource.files()))
                .flatMap(resource -> {
                    List<String> declared = HclOutline.variables(InputFile.textOrNothing(path));
                    List<String> values = resource.variables().entrySet().stream()
                            .filter(one -> one.getValue().isPresent() || !declared.contains(one.getKey()))
                            .map(one -> one.getKey() + "=" + one.getValue().orElse(""))
                            .toList();
                    JobEntry variant =
                            job.variant(resource.name(), Optional.empty(), patterns(resource.files().stream()));
                    return values.isEmpty()
                            ? Stream.empty()
                            : Stream.of(variant.with(List.of(Setting.of(InputKeys.VAR, values))));
                });
    }

    private boolean isWanted(List<Path> module) {
        return !module.stream().allMatch(file::excludes);
    }

    private List<String> patterns(Stream<Path> files) {
        return files.map(path -> file.shown(path).replaceAll("[*\\[{\\\\]", "?"))
                .toList();
    }
}

package io.nonet.jobs.internal.model;

import java.time.Duration;

/**
 * The block {@code restart} that counts for a task, with Nomad's defaults for what the file leaves out.
 *
 * @param attempts how often Nomad restarts the task within the interval
 * @param fails whether the whole instance fails after that; else the task waits for the end of the interval
 */
public record RestartBlock(int attempts, Duration interval, Duration delay, boolean fails) {
    /** {@code defaultServiceJobRestartPolicy} in {@code api/tasks.go} of Nomad 1.6.3. */
    static final RestartBlock OF_SERVICE = new RestartBlock(2, Duration.ofMinutes(30), Duration.ofSeconds(15), true);

    /** {@code defaultBatchJobRestartPolicy}, in the same place. */
    static final RestartBlock OF_BATCH = new RestartBlock(3, Duration.ofHours(24), Duration.ofSeconds(15), true);

    /** This one with the settings that a block has. */
    RestartBlock with(Block block) {
        return new RestartBlock(
                block.number("Attempts").orElse(attempts),
                block.time("Interval").orElse(interval),
                block.time("Delay").orElse(delay),
                block.givenText("Mode").map("fail"::equals).orElse(fails));
    }

    /** Whether a task that fails at once gets to the end of its attempts. Nomad counts anew in each interval. */
    public boolean canBeUsedUp() {
        return toUseUp().compareTo(interval) < 0;
    }

    /** Whether it then waits for an hour or more. Nomad does not replace it meanwhile, since it has not failed. */
    public boolean pausesForHours() {
        return !fails && canBeUsedUp() && interval.toHours() > 0;
    }

    /** How long that takes at most. */
    public Duration toUseUp() {
        return longestDelay().multipliedBy(attempts);
    }

    /** Nomad adds up to a quarter to the delay. */
    public Duration longestDelay() {
        return delay.plus(delay.dividedBy(4));
    }
}

/**
 * Clusters for JUnit tests: launched at the first use, reset before each test, and removed at the end.
 *
 * <p>{@code NonetExtension} gives each test, and each class with a set-up, a {@code TestSession}. That borrows a cluster from the class
 * around it, or else from the {@code ClusterPool}. {@code ClusterReset} leads a shared cluster back to its {@code LaunchState}: it
 * restores a {@code ConsulSnapshot}, resets the machines with {@code NodeReset}, and compares the {@code AgentListings}. The pool
 * replaces a cluster that still differs, or that an operation has changed. A class with a set-up has a {@code SetUpState} instead.
 * {@code FaultsOfTests} heals through the service {@code FaultHealer}, since the module chaos depends on this one.
 *
 * <p>An {@code Endpoint} is an agent as the user's own client sees it. Parallel tests take {@code ClusterQueue}, which also finds a
 * deadlock with JUnit's locks. All waits begin in {@code Waiting}, so they end at an interrupt. {@code TestFailure.ofOneRun} lets no run
 * pass without a result. After a stalled connection, {@code StallWatch} discards a time-out or a {@code TimingError}, and no other
 * assertion.
 */
@NullMarked
package io.nonet.junit;

import org.jspecify.annotations.NullMarked;

package io.nonet.stream.internal;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Measures the round trip to a machine, and the time in which it kept Nonet waiting for much longer. Thread-safe. */
public final class Latency {

    private final LongSupplier nanos;
    private final Duration shortestStall;
    private Duration roundTrip = Duration.ZERO;
    private Duration stalled = Duration.ZERO;
    private boolean isWaiting;
    private boolean expectsSilence;
    private long pinged;
    private long silentSince;

    /** Creates one for which a delay below the shortest stall is none. */
    public Latency(LongSupplier nanos, Duration shortestStall) {
        this.nanos = nanos;
        this.shortestStall = shortestStall;
    }

    /** Notes a ping, unless one is under way or the last was too recent. Returns whether to send it. */
    synchronized boolean ping(Duration interval) {
        if (isWaiting || (!roundTrip.isZero() && since(pinged).compareTo(interval) < 0)) {
            return false;
        }
        isWaiting = true;
        pinged = nanos.getAsLong();
        silentSince = pinged;
        return true;
    }

    /** Any frame ends a silence, since a ping may wait behind an upload. */
    synchronized void heard(boolean isPing) {
        if (isPing && (roundTrip.isZero() || since(pinged).compareTo(roundTrip) < 0)) {
            roundTrip = since(pinged);
        }
        stalled = timeStalled();
        silentSince = nanos.getAsLong();
        isWaiting &= !isPing;
    }

    /** The ping that is under way will get no answer. */
    synchronized void giveUp() {
        stalled = timeStalled();
        isWaiting = false;
    }

    public synchronized void expectSilence(boolean expects) {
        expectsSilence = expects;
    }

    /** For how long the machine has owed an answer. */
    public synchronized Duration silence() {
        return isWaiting ? since(silentSince) : Duration.ZERO;
    }

    /** The shortest so far; zero before the first. */
    public synchronized Duration roundTrip() {
        return roundTrip;
    }

    /** The sum of all stalls, with one that still lasts. */
    public synchronized Duration timeStalled() {
        Duration late = silence().minus(roundTrip);
        return expectsSilence || late.compareTo(shortestStall) < 0 ? stalled : stalled.plus(late);
    }

    private Duration since(long moment) {
        return Duration.ofNanos(nanos.getAsLong() - moment);
    }
}

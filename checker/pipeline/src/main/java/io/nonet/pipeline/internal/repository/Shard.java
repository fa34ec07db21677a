package io.nonet.pipeline.internal.repository;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The part of a repository's jobs that one of several CI machines tests.
 *
 * @param number counted from 1
 */
public record Shard(int number, int count) {
    /** Reads such as {@code 2/4}; empty if the text is no shard. */
    public static Optional<Shard> parse(String text) {
        Matcher numbers = Pattern.compile("([1-9]\\d{0,3})/([1-9]\\d{0,3})").matcher(text);
        return numbers.matches()
                ? Optional.of(new Shard(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2))))
                        .filter(shard -> shard.number <= shard.count)
                : Optional.empty();
    }

    /** Deals the jobs out in turn, so that each is in exactly one shard, and their sizes differ by one at most. */
    public <T> List<T> of(List<T> jobs) {
        return IntStream.range(0, jobs.size())
                .filter(i -> i % count == number - 1)
                .mapToObj(jobs::get)
                .toList();
    }
}

package io.nonet.cli.repository;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The part of the jobs that one of several machines tries.
 *
 * @param number counted from 1
 */
public record Shard(int number, int count) {
    /** Reads such as {@code 2/4}. */
    public static final class Converter implements ITypeConverter<Shard> {
        @Override
        public Shard convert(String text) {
            Matcher numbers = Pattern.compile("([1-9]\\d{0,3})/([1-9]\\d{0,3})").matcher(text);
            if (!numbers.matches() || Integer.parseInt(numbers.group(1)) > Integer.parseInt(numbers.group(2))) {
                throw new TypeConversionException(
                        "expected the number of this machine, counted from 1, and the number of all, such as 2/4, found '"
                                + text + "'");
            }
            return new Shard(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
        }
    }

    /** Deals the jobs out in turn, so that each is in exactly one shard, and their sizes differ by one at most. */
    public <T> List<T> of(List<T> jobs) {
        return IntStream.range(0, jobs.size())
                .filter(i -> i % count == number - 1)
                .mapToObj(jobs::get)
                .toList();
    }

    @Override
    public String toString() {
        return number + "/" + count;
    }
}

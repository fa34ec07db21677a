package io.nonet.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FiguresTest {
    @Test
    void takesTheMiddleOfAnOddNumber() {
        assertThat(Figures.median(List.of(9L, 1L, 5L))).isEqualTo(5);
    }

    @Test
    void takesTheMeanOfTheTwoInTheMiddleOfAnEvenNumber() {
        assertThat(Figures.median(List.of(8L, 1L, 5L, 4L))).isEqualTo(4.5);
    }

    @Test
    void takesTheLargestAsTheWorst() {
        assertThat(Figures.worst(List.of(2L, 7L, 5L))).isEqualTo(7);
    }

    @Test
    void isZeroWithoutValues() {
        assertThat(Figures.median(List.of())).isZero();
        assertThat(Figures.worst(List.of())).isZero();
    }
}

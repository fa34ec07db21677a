package io.nonet.jobs.internal.model;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** All that keeps jobs from running. */
public record ObstacleList(List<Obstacle> all) {
    /** Keeps the first of those that have the same text. */
    public ObstacleList {
        Set<String> seen = new HashSet<>();
        all = all.stream().filter(obstacle -> seen.add(obstacle.text())).toList();
    }

    public static ObstacleList ofTexts(List<String> texts) {
        return new ObstacleList(texts.stream().map(Obstacle::of).toList());
    }

    public List<String> texts() {
        return all.stream().map(Obstacle::text).toList();
    }

    /** Returns a copy with each text changed, such as to hide secrets. */
    public ObstacleList changing(UnaryOperator<String> change) {
        return new ObstacleList(
                all.stream().map(obstacle -> obstacle.changing(change)).toList());
    }
}

package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Subject;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.Located;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the findings and advice that the {@link Rules} produce for a job, or for a part of it. Nothing is ever removed. An entry counts
 * unless another rule supersedes or discards it, so the order of the rules does not matter.
 */
public final class Report {
    /** Each rule is one of this class. */
    private static final Class<?> ANY_RULE = Object.class;

    private final Optional<Report> whole;
    private final Optional<Origin> origin;
    private final List<Group> groups;
    private final List<Entry<Finding>> findings = new ArrayList<>();
    private final List<Entry<Advice>> advice = new ArrayList<>();
    private final Set<Class<?>> superseded = new HashSet<>();
    private final Set<Class<?>> withoutAdvice = new HashSet<>();
    private final Set<Finding> excused = new HashSet<>();
    private final Set<String> disregarded = new HashSet<>();
    private Optional<String> reason = Optional.empty();
    private Class<?> current = ANY_RULE;

    private record Entry<T>(Class<?> rule, T value) {
        boolean isOf(Set<Class<?>> rules) {
            return rules.stream().anyMatch(one -> one.isAssignableFrom(rule));
        }
    }

    private <T> Report(Optional<Report> whole, BiConsumer<T, Report> rule, T facts) {
        this.whole = whole;
        this.groups = facts instanceof JobFacts job
                ? job.record.groups().stream().map(GroupRecord::group).toList()
                : whole.map(outer -> outer.groups).orElse(List.of());
        this.origin = facts instanceof Located located ? Optional.of(located.origin()) : Optional.empty();
        run(rule, facts);
    }

    static <T> Report of(BiConsumer<T, Report> rule, T facts) {
        return new Report(Optional.empty(), rule, facts);
    }

    <T> void run(BiConsumer<T, Report> rule, T facts) {
        current = rule.getClass();
        rule.accept(facts, this);
    }

    <T> void runApart(BiConsumer<T, Report> rule, T part) {
        Report own = new Report(Optional.of(this), rule, part);
        own.standing().forEach(entry -> findings.add(new Entry<>(entry.rule(), located(entry.value()))));
        own.standingAdvice().forEach(advice::add);
    }

    void add(Finding finding) {
        findings.add(new Entry<>(current, located(finding)));
    }

    void add(FindingType type, String text) {
        add(type.finding(text));
    }

    void add(FindingType type, Origin block, String text) {
        add(block, type.finding(text));
    }

    void add(Origin block, Finding finding) {
        add(Findings.at(groups, block, finding));
    }

    void advise(Advice change) {
        advice.add(new Entry<>(current, change));
    }

    /** Advises these lines in the block of a group. */
    void advise(Group group, AdviceKind kind, String why, String lines) {
        advise(ServiceAdvice.inGroup(group, kind, why, lines));
    }

    /** Neither the findings nor the advice of these rules count. */
    void supersedes(Class<?>... rules) {
        superseded.addAll(List.of(rules));
        supersedesAdviceOf(rules);
    }

    void supersedesAdviceOf(Class<?>... rules) {
        withoutAdvice.addAll(List.of(rules));
    }

    /** No finding with one of these ids or {@linkplain #nameOf names} counts, whichever rule has it. */
    void disregard(List<String> ids) {
        disregarded.addAll(ids);
    }

    /** Returns the id of a finding with what it is about, such as {@code lost-files of group db}. */
    public static String nameOf(Finding finding) {
        return finding.id()
                + finding.subject()
                        .flatMap(subject -> subject.service()
                                .map(" of service "::concat)
                                .or(() -> subject.group().map(" of group "::concat)))
                        .orElse("");
    }

    /** Says why the result is inconclusive. */
    void leaveOpen(FindingType type, String why) {
        add(type, why);
        reason = Optional.of(why);
    }

    /** Says why the result is inconclusive, and discards all that blames the job. But a safety violation stands, with the causes and the advice. */
    void excuseAll(FindingType type, String why) {
        if (findings().stream().anyMatch(FindingType::violatesSafety)) {
            if (excused.addAll(excusable(findings(Finding.FAILURE)))) {
                add(type, why);
            }
            return;
        }
        findings().stream().filter(one -> !one.kind().equals(Finding.NOTE)).forEach(excused::add);
        supersedesAdviceOf(ANY_RULE);
        leaveOpen(type, why);
    }

    /** These failures do not count, unless they violate safety. The remark follows those that do. */
    void excuse(List<Finding> failures, String remark) {
        excused.addAll(excusable(failures.stream()));
        reason = Optional.of(failures() + "\n" + remark);
    }

    private static List<Finding> excusable(Stream<Finding> failures) {
        return failures.filter(failure -> !FindingType.violatesSafety(failure)).toList();
    }

    public List<Finding> findings() {
        return standing().map(Entry::value).distinct().toList();
    }

    Stream<Finding> findings(String kind) {
        return findings().stream().filter(finding -> finding.kind().equals(kind));
    }

    public List<Advice> advice() {
        return adviceOf(ANY_RULE);
    }

    List<Advice> adviceOf(Class<?> rule) {
        return standingAdvice()
                .filter(entry -> entry.isOf(Set.of(rule)))
                .map(Entry::value)
                .distinct()
                .toList();
    }

    /** Whether anything of this rule counts. */
    boolean has(Class<?> rule) {
        return Stream.concat(standing(), standingAdvice()).anyMatch(entry -> entry.isOf(Set.of(rule)));
    }

    /** Whether the job has got such a finding, even if it is excused. */
    public boolean found(FindingType type) {
        return ofJob().findings.stream().map(Entry::value).anyMatch(type::matches);
    }

    /** Whether the job has failed. */
    boolean hasFailed() {
        return Findings.anyFailure(ofJob().findings());
    }

    /** Whether a rule has named a sign of data in this group that was not followed. */
    boolean hasGapOfData(Group group) {
        return ofJob().findings().stream()
                .filter(Findings::isGapOfData)
                .anyMatch(gap -> gap.subject().flatMap(Subject::group).equals(Optional.of(group.name())));
    }

    boolean hasCause() {
        return findings(Finding.CAUSE).findAny().isPresent();
    }

    boolean isExplained() {
        return hasCause() || !advice().isEmpty();
    }

    /** Whether the job had failures, and none counts. */
    public boolean isExcused() {
        return Findings.anyFailure(excused) && !hasFailed();
    }

    public Verdict verdict() {
        return hasFailed() ? Verdict.FAILED : reason().isPresent() ? Verdict.INCONCLUSIVE : Verdict.PASSED;
    }

    /** Empty if the job has passed. */
    public Optional<String> reason() {
        Stream<Finding> doubts = findings().stream().filter(FindingType.NOT_SHOWN::matches);
        return reason.or(() -> hasFailed()
                ? Optional.of(failures())
                : doubts.map(Finding::text).findFirst());
    }

    /** A line for each failure, and then for each cause. */
    String failures() {
        return Stream.concat(findings(Finding.FAILURE), findings(Finding.CAUSE))
                .map(Finding::text)
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    private Report ofJob() {
        return whole.map(Report::ofJob).orElse(this);
    }

    private Finding located(Finding finding) {
        return origin.map(block -> Findings.at(groups, block, finding)).orElse(finding);
    }

    private Stream<Entry<Finding>> standing() {
        return findings.stream()
                .filter(entry ->
                        !disregarded.contains(entry.value().id()) && !disregarded.contains(nameOf(entry.value())))
                .filter(entry -> !entry.isOf(superseded) && !excused.contains(entry.value()));
    }

    private Stream<Entry<Advice>> standingAdvice() {
        return advice.stream().filter(entry -> !entry.isOf(withoutAdvice));
    }
}

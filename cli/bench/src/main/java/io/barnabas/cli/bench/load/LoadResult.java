package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.WorkDone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The outcome of a {@link RunningLoad}. */
public record LoadResult(WarmUp.Outcome warmUp, WorkDone done) {

    /**
     * The words of a load in its figures.
     *
     * @param unit the unit of work, in the singular
     * @param rate the name of the rate
     * @param latency the name of what is timed
     */
    public record Names(String unit, String rate, String latency) {

        public static final Names COMMITS = new Names("commit", "committed", "commit");
        public static final Names TRANSACTIONS = new Names("transaction", "committed", "commit");
        public static final Names WHOLE_TRANSACTIONS = new Names("transaction", "committed", "transaction");
        public static final Names BURSTS = new Names("burst", "acknowledged", "burst");
        public static final Names PRODUCED = new Names("record", "acknowledged", "acknowledgement");
        public static final Names CONSUMED = new Names("record", "received", "end to end");
    }

    /** Warms up with a load, measures it, and stops it. */
    static LoadResult of(RunningLoad load, WarmUp warmUp, Duration time) {
        try (load) {
            return new LoadResult(load.warmUp(warmUp), load.measure(time));
        }
    }

    /** @param perSecond the fixed rate of units; 0 or less if the load ran as fast as possible */
    public Measurement measurement(String workload, Map<String, String> settings, Names names, double perSecond) {
        Figure rate = done.rate(names.rate(), names.unit());
        List<Figure> figures = new ArrayList<>(List.of(perSecond > 0 ? rate.unrated() : rate));
        figures.addAll(done.latencies(names.latency()));
        figures.addAll(done.cost(names.unit()));
        return warmUp.addTo(new Measurement(
                workload,
                settings,
                figures,
                List.of(done.total().latencies().curve(names.latency())),
                List.of(),
                done.shortfall(perSecond)));
    }
}

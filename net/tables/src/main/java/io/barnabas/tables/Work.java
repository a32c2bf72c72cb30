package io.barnabas.tables;

import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.ConverterMessages.Places;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import io.barnabas.net.schema.cache.ParserCache;
import io.barnabas.net.schema.rules.Parsers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out one order after another. What it keeps between them only saves work. */
final class Work {
    private static final Logger LOG = LoggerFactory.getLogger(Work.class);
    private static final int MAX_PROBLEM = 1_000;

    private final Node node;
    private final Function<Places, Stores> opener;
    private final Parsers parsers = new ParserCache();
    private final FileCache cache = new FileCache();
    private final UpkeepSchedule schedule = new UpkeepSchedule();
    private @Nullable Places places;
    private @Nullable Stores stores;

    Work(Node node, Function<Places, Stores> opener) {
        this.node = node;
        this.opener = opener;
    }

    Outcome carryOut(TableWork order) {
        if (stores == null || !order.places().equals(places)) {
            places = order.places();
            stores = opener.apply(places);
        }
        ConversionContext context = new ConversionContext(order, stores, node, parsers, cache);
        try {
            return switch (order.job()) {
                case ConverterMessages.Convert _ -> new ConversionRound(context, schedule).run();
                case ConverterMessages.Compare(int build) -> Outcome.of(new Verification(context, build).run(), null);
                case ConverterMessages.Search search -> Outcome.of(null, new KeySearch(context, search).run());
                case ConverterMessages.Erase _ -> Erasure.finishAll(context);
            };
        } catch (IOException | RuntimeException e) {
            return Outcome.failed(problem(e));
        }
    }

    /** Returns the text of a failure, and logs one that the stores do not explain. */
    static String problem(Exception failure) {
        Throwable cause = failure;
        while (cause != null && (cause instanceof UncheckedIOException || !(cause instanceof IOException))) {
            cause = cause.getCause();
        }
        if (cause == null) {
            LOG.warn("unexpected failure", failure);
        }
        return Words.shortened(cause == null ? failure.toString() : Causes.message(cause), MAX_PROBLEM);
    }
}

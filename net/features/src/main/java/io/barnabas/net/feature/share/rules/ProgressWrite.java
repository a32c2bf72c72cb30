package io.barnabas.net.feature.share.rules;

import io.barnabas.net.feature.share.rules.ShareLedger.KnownRun;
import java.util.List;

/** The state to store: all runs from the start offset on, or only those that have changed since the last write. */
public record ProgressWrite(long startOffset, List<KnownRun> runs, boolean isWhole) {}

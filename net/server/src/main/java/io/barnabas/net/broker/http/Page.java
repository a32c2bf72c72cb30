package io.barnabas.net.broker.http;

import java.io.IOException;

/** Answers requests of one kind, on a thread that may block. */
@FunctionalInterface
public interface Page {
    Reply answer(PageRequest visit) throws RefusedException, IOException, InterruptedException;
}

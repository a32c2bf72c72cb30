/** Kafka's clients as nodes and commands use them: with a limit on responses, and for requests that {@code Admin} lacks. */
@NullMarked
package io.barnabas.net.common.kafkaclient;

import org.jspecify.annotations.NullMarked;

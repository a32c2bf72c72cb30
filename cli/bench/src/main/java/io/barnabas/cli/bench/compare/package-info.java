/** {@code barnabas bench compare}: gives Barnabas and Apache Kafka the same work in turn. */
@NullMarked
package io.barnabas.cli.bench.compare;

import org.jspecify.annotations.NullMarked;

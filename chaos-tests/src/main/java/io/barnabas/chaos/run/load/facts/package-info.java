/**
 * The clients that record the fate of each record as facts, which random plans and standby runs use.
 * {@link io.barnabas.chaos.run.load.facts.Clients} keeps a set of them running.
 */
@NullMarked
package io.barnabas.chaos.run.load.facts;

import org.jspecify.annotations.NullMarked;

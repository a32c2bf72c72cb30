/**
 * Consumer groups as a pure state machine: a {@link io.barnabas.metadata.rules.group.GroupRequest} and the time go in,
 * a {@link io.barnabas.metadata.rules.group.GroupStep} of records and answers comes out. A group's next coordinator goes on
 * from the records where this one stopped; an answer counts only once all records before it are committed.
 */
@NullMarked
package io.barnabas.metadata.rules.group;

import org.jspecify.annotations.NullMarked;

/**
 * Copies topics of another Kafka cluster while both run: {@code barnabas follow}. A {@code Mirror}, as in a link, copies
 * the records; the command itself looks after topics, their settings and the positions of groups.
 */
@NullMarked
package io.barnabas.cli.follow;

import org.jspecify.annotations.NullMarked;

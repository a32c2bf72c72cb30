/** Checks the records that producers send to a schedule topic, and to a topic that has one. */
@NullMarked
package io.barnabas.net.feature.delay.validation;

import org.jspecify.annotations.NullMarked;

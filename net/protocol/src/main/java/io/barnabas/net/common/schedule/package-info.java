/** The headers with which producers schedule records. Parsing is pure: the time is an argument. */
@NullMarked
package io.barnabas.net.common.schedule;

import org.jspecify.annotations.NullMarked;

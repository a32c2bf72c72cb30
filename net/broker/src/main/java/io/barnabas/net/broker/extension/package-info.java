/** The interface between the broker and its optional features. */
@NullMarked
package io.barnabas.net.broker.extension;

import org.jspecify.annotations.NullMarked;

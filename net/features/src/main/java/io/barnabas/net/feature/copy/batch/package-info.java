/** The batches that mirrors and restores copy with their offsets. */
@NullMarked
package io.barnabas.net.feature.copy.batch;

import org.jspecify.annotations.NullMarked;

/** {@code barnabas delayed}: shows and cancels the records that wait for their delivery. */
@NullMarked
package io.barnabas.cli.delayed;

import org.jspecify.annotations.NullMarked;

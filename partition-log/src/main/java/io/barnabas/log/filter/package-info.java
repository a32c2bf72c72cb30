/**
 * Key filters, which tell a search by key or header the blocks of a log that it need not read. The format is the same on a
 * disk and in the remote storage.
 */
@NullMarked
package io.barnabas.log.filter;

import org.jspecify.annotations.NullMarked;

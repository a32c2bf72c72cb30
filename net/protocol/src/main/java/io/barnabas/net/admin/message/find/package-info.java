/** The requests of the search by key, and their results. */
@NullMarked
package io.barnabas.net.admin.message.find;

import org.jspecify.annotations.NullMarked;

/** The admin protocol: the requests that Kafka does not have. Start at {@link AdminApis}. */
@NullMarked
package io.barnabas.net.admin;

import org.jspecify.annotations.NullMarked;

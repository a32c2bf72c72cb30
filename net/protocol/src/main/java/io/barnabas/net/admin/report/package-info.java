/** The values that nodes add to responses of the Kafka protocol, and that commands add to requests. */
@NullMarked
package io.barnabas.net.admin.report;

import org.jspecify.annotations.NullMarked;

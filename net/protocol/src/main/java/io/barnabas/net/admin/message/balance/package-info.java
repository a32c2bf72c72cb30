/** The requests to the balancer, and its reports. */
@NullMarked
package io.barnabas.net.admin.message.balance;

import org.jspecify.annotations.NullMarked;

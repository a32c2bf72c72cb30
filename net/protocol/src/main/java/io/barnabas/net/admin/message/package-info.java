/** The admin requests and answers that belong to no optional feature. */
@NullMarked
package io.barnabas.net.admin.message;

import org.jspecify.annotations.NullMarked;

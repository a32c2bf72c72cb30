/** The tagged fields (KIP-482) in which the admin protocol travels. */
@NullMarked
package io.barnabas.net.admin.field;

import org.jspecify.annotations.NullMarked;

/** Records as people see and type them: text, JSON and searches. */
@NullMarked
package io.barnabas.net.common.record;

import org.jspecify.annotations.NullMarked;

/** {@code barnabas topic}: creates, shows, changes and deletes topics. */
@NullMarked
package io.barnabas.cli.topic;

import org.jspecify.annotations.NullMarked;

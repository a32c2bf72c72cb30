/** Shell completion of the names in a cluster, such as those of topics, groups and nodes. */
@NullMarked
package io.barnabas.cli.completion;

import org.jspecify.annotations.NullMarked;

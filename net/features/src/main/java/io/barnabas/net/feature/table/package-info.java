/** Topics as Iceberg tables. A node orders the work from a separate process, and serves the catalog. It loads no class of Iceberg. */
@NullMarked
package io.barnabas.net.feature.table;

import org.jspecify.annotations.NullMarked;

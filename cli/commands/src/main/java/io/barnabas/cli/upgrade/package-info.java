/** Commands that show and finish upgrades of a cluster. */
@NullMarked
package io.barnabas.cli.upgrade;

import org.jspecify.annotations.NullMarked;

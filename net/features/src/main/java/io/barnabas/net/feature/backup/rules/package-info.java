/** The format and the names of metadata backups, which of them are kept, and which one a restore takes. */
@NullMarked
package io.barnabas.net.feature.backup.rules;

import org.jspecify.annotations.NullMarked;

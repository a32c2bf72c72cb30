/** {@code barnabas config}: shows and changes the settings of topics, groups and nodes while they run. */
@NullMarked
package io.barnabas.cli.config;

import org.jspecify.annotations.NullMarked;

/** Reports of measurements as HTML pages: one file each, with charts as SVG, which need no other files. */
@NullMarked
package io.barnabas.cli.report;

import org.jspecify.annotations.NullMarked;

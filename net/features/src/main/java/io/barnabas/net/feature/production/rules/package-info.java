/** The objections to a setup, and their fixes. */
@NullMarked
package io.barnabas.net.feature.production.rules;

import org.jspecify.annotations.NullMarked;

/** Copies topics of another cluster. {@code barnabas follow} and links share this code, and differ in their destination. */
@NullMarked
package io.barnabas.net.feature.copy.mirror;

import org.jspecify.annotations.NullMarked;

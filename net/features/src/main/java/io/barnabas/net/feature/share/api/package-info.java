/** Handlers of the APIs by which members of share groups fetch and acknowledge records (KIP-932). */
@NullMarked
package io.barnabas.net.feature.share.api;

import org.jspecify.annotations.NullMarked;

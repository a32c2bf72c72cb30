/** The dead letters of share groups and their redrive, as nodes and commands exchange them. */
@NullMarked
package io.barnabas.net.admin.message.share;

import org.jspecify.annotations.NullMarked;

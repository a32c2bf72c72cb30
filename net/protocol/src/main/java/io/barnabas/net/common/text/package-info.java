/**
 * Readers of the files and values that people provide. There is one reader for each kind of value, shared by the commands, the
 * console and the HTTP API. A reader returns what was written, or refuses text that is invalid or has two meanings.
 */
@NullMarked
package io.barnabas.net.common.text;

import org.jspecify.annotations.NullMarked;

/** Values with their types, in one form for Avro, Protobuf and JSON. Tables are made from them. */
@NullMarked
package io.barnabas.net.schema.format.typed;

import org.jspecify.annotations.NullMarked;

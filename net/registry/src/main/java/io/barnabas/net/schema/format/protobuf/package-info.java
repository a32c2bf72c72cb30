/**
 * Protobuf schemas: validation, canonical texts, compatibility, and records as JSON.
 *
 * <pre>
 *   .proto text --ProtoText--&gt; syntax tree --DescriptorCompiler--&gt; descriptor --&gt; Compatibility, PayloadCodec
 *                                 |    ^                               |
 *                       ProtoPrinter   +----DescriptorDecompiler-------+-- (sorted by Normalizer, or sent by a client)
 * </pre>
 *
 * The syntax tree keeps what the canonical text keeps: the order of declarations and names as they were written.
 * The descriptor is protobuf-java's, and has the meaning. {@code Linker} takes a file and its references through these steps.
 */
@NullMarked
package io.barnabas.net.schema.format.protobuf;

import org.jspecify.annotations.NullMarked;

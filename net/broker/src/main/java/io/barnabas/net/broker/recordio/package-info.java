/**
 * A node's own use of topics: reading and writing any partition wherever its leader is, and the topics that the cluster keeps
 * for itself ({@link InternalTopic}, {@link TopicView}).
 *
 * <p>Features read records with {@link RecordReader} and write them with
 * {@link RecordWriter}, within the node's {@link io.barnabas.net.broker.RecordMemory}.
 */
@NullMarked
package io.barnabas.net.broker.recordio;

import org.jspecify.annotations.NullMarked;

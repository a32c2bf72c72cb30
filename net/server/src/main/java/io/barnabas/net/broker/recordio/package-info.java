/**
 * A node's own use of topics: reading and writing any partition wherever its leader is, and the topics that the cluster keeps
 * for itself ({@link io.barnabas.net.broker.recordio.InternalTopic}, {@link io.barnabas.net.broker.recordio.TopicView}).
 *
 * <p>Features read records with {@link io.barnabas.net.broker.recordio.RecordReader} and write them with
 * {@link io.barnabas.net.broker.recordio.RecordWriter}, within the node's {@link io.barnabas.net.broker.RecordMemory}.
 */
@NullMarked
package io.barnabas.net.broker.recordio;

import org.jspecify.annotations.NullMarked;

package io.barnabas.net.admin.message.link;

import java.util.List;

/**
 * The source cluster as one node finds it.
 *
 * @param unreachable the addresses of the source's brokers that accept no connection from that node
 */
public record SourceProbe(String clusterId, List<String> unreachable) {}

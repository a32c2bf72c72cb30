package io.barnabas.net.admin.message;

import io.barnabas.net.common.text.CatchUp;
import java.util.Map;

/** The bytes that the nodes lack that are fetching metadata, by node id. Only the quorum's leader knows of any. */
public record MetadataBacklogs(Map<Integer, CatchUp.Trend> nodes) {}

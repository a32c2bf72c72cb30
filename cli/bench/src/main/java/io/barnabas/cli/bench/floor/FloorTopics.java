package io.barnabas.cli.bench.floor;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;

/** The topics of the floor, and the answers to all requests other than Produce and Fetch. */
final class FloorTopics implements Closeable {

    private static final int NODE = 1;

    /** The newest supported versions: they name topics instead of using ids, and need no leader epochs. */
    private static final Map<ApiKeys, Integer> VERSIONS = Map.of(
            ApiKeys.API_VERSIONS, 3,
            ApiKeys.METADATA, 8,
            ApiKeys.CREATE_TOPICS, 4,
            ApiKeys.DELETE_TOPICS, 3,
            ApiKeys.INIT_PRODUCER_ID, 4,
            ApiKeys.LIST_OFFSETS, 5,
            ApiKeys.PRODUCE, 12,
            ApiKeys.FETCH, 11);

    private final BatchStore.Factory stores;
    private final Map<String, FloorTopic> topics = new ConcurrentHashMap<>();
    private final AtomicLong producerIds = new AtomicLong();

    FloorTopics(BatchStore.Factory stores) {
        this.stores = stores;
    }

    FloorTopic get(String name) throws IOException {
        FloorTopic topic = topics.get(name);
        if (topic == null) {
            throw new IOException("there is no topic " + name);
        }
        return topic;
    }

    void expireFetches() {
        topics.values().forEach(topic -> topic.unread().expire());
    }

    /**
     * Returns the frame of the response.
     *
     * @param broker the address at which the client has reached the broker
     */
    ByteBuffer answer(RequestHeader header, ByteBufferAccessor body, InetSocketAddress broker) throws IOException {
        short version = header.apiVersion();
        if (header.apiKey() == ApiKeys.API_VERSIONS && version > VERSIONS.getOrDefault(ApiKeys.API_VERSIONS, 0)) {
            // A client that asks with a newer version learns the supported ones from a response of version 0.
            return Responses.frame(header, versions().setErrorCode(Errors.UNSUPPORTED_VERSION.code()), (short) 0);
        }
        ApiMessage response = switch (header.apiKey()) {
            case API_VERSIONS -> versions();
            case METADATA -> metadata(new MetadataRequestData(body, version), broker);
            case CREATE_TOPICS -> create(new CreateTopicsRequestData(body, version));
            case DELETE_TOPICS -> delete(new DeleteTopicsRequestData(body, version));
            case INIT_PRODUCER_ID -> new InitProducerIdResponseData().setProducerId(producerIds.incrementAndGet());
            case LIST_OFFSETS -> endOffsets(new ListOffsetsRequestData(body, version));
            default -> throw new IOException(header.apiKey() + " is not supported");
        };
        return Responses.frame(header, response);
    }

    private static ApiVersionsResponseData versions() {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        VERSIONS.forEach((api, newest) -> response.apiKeys()
                .add(new ApiVersionsResponseData.ApiVersion()
                        .setApiKey(api.id)
                        .setMinVersion(api.oldestVersion())
                        .setMaxVersion(newest.shortValue())));
        return response;
    }

    private MetadataResponseData metadata(MetadataRequestData request, InetSocketAddress broker) {
        MetadataResponseData response =
                new MetadataResponseData().setClusterId("floor").setControllerId(NODE);
        response.brokers()
                .add(new MetadataResponseData.MetadataResponseBroker()
                        .setNodeId(NODE)
                        .setHost(broker.getAddress().getHostAddress())
                        .setPort(broker.getPort()));
        if (request.topics() == null) {
            topics.keySet().forEach(name -> response.topics().add(describe(name)));
        } else {
            request.topics().forEach(topic -> response.topics().add(describe(topic.name())));
        }
        return response;
    }

    private MetadataResponseData.MetadataResponseTopic describe(String name) {
        MetadataResponseData.MetadataResponseTopic described =
                new MetadataResponseData.MetadataResponseTopic().setName(name);
        FloorTopic topic = topics.get(name);
        if (topic == null) {
            return described.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        }
        for (int partition = 0; partition < topic.partitions(); partition++) {
            described
                    .partitions()
                    .add(new MetadataResponseData.MetadataResponsePartition()
                            .setPartitionIndex(partition)
                            .setLeaderId(NODE)
                            .setReplicaNodes(List.of(NODE))
                            .setIsrNodes(List.of(NODE)));
        }
        return described;
    }

    private synchronized CreateTopicsResponseData create(CreateTopicsRequestData request) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        for (CreateTopicsRequestData.CreatableTopic topic : request.topics()) {
            response.topics().add(create(topic).setName(topic.name()));
        }
        return response;
    }

    private CreateTopicsResponseData.CreatableTopicResult create(CreateTopicsRequestData.CreatableTopic topic) {
        CreateTopicsResponseData.CreatableTopicResult result = new CreateTopicsResponseData.CreatableTopicResult();
        if (topics.containsKey(topic.name())) {
            return result.setErrorCode(Errors.TOPIC_ALREADY_EXISTS.code());
        }
        Map<String, String> config = new HashMap<>();
        topic.configs().forEach(entry -> config.put(entry.name(), entry.value()));
        TopicOptions options = TopicOptions.of(config);
        try {
            BatchStore store = stores.create(options);
            topics.put(topic.name(), new FloorTopic(topic.name(), topic.numPartitions(), store, options.readable()));
            return result;
        } catch (IOException e) {
            return result.setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code())
                    .setErrorMessage("cannot create the topic's file on all nodes: " + e);
        }
    }

    private DeleteTopicsResponseData delete(DeleteTopicsRequestData request) throws IOException {
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        for (String name : request.topicNames()) {
            FloorTopic topic = topics.remove(name);
            if (topic != null) {
                topic.close();
            }
            response.responses()
                    .add(new DeleteTopicsResponseData.DeletableTopicResult()
                            .setName(name)
                            .setErrorCode((topic == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE).code()));
        }
        return response;
    }

    /** Answers with the end of each partition whatever the request asks for: earlier records cannot be read. */
    private ListOffsetsResponseData endOffsets(ListOffsetsRequestData request) throws IOException {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        for (ListOffsetsRequestData.ListOffsetsTopic wanted : request.topics()) {
            FloorTopic topic = get(wanted.name());
            response.topics()
                    .add(new ListOffsetsResponseData.ListOffsetsTopicResponse()
                            .setName(wanted.name())
                            .setPartitions(wanted.partitions().stream()
                                    .map(partition -> new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                                            .setPartitionIndex(partition.partitionIndex())
                                            .setOffset(topic.nextOffset(partition.partitionIndex())))
                                    .toList()));
        }
        return response;
    }

    @Override
    public void close() throws IOException {
        for (FloorTopic topic : topics.values()) {
            topic.close();
        }
    }
}

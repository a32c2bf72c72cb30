package io.barnabas.net.admin;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.codec.RecordCodec;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.admin.message.link.NodeLinkReport;
import io.barnabas.net.admin.message.link.SourceState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The formats of the requests for a report. None has a place for the reason of a refusal. */
final class ReportEnvelopes {

    private ReportEnvelopes() {}

    /** A request that is an empty field. */
    interface WithoutArguments<A> extends Envelope<Nothing, A> {

        @Override
        default void writeRequest(Nothing request, Field to) {
            to.put("");
        }

        @Override
        default Nothing readRequest(Field from) {
            return Nothing.INSTANCE;
        }
    }

    /** The verdict as JSON, beside the description of the cluster. */
    static final class Health implements WithoutArguments<Verdict> {

        @Override
        public void writeAnswer(Verdict answer, Field to) {
            to.putJson(answer);
        }

        @Override
        public Optional<Verdict> readAnswer(Field from) {
            return from.json(Verdict.class);
        }

        @Override
        public boolean extendsResponse() {
            return true;
        }
    }

    /** The load as Protocol Buffers, since it names every replica. */
    static final class Load implements WithoutArguments<NodeLoad> {

        /** Created on first use, which commands never make. */
        private static final class Codec {
            static final RecordCodec<NodeLoad> INSTANCE = new RecordCodec<>(NodeLoad.class, List.of());
        }

        @Override
        public void writeAnswer(NodeLoad answer, Field to) {
            to.put(Codec.INSTANCE.encode(answer));
        }

        @Override
        public Optional<NodeLoad> readAnswer(Field from) {
            return from.bytes().map(bytes -> {
                try {
                    return Codec.INSTANCE.decode(bytes);
                } catch (InvalidProtocolBufferException _) {
                    throw Field.unreadable();
                }
            });
        }
    }

    /** The two halves of a link's id, answered by JSON. The field is missing if the node does not know the link. */
    static final class Link implements Envelope<UUID, Optional<NodeLinkReport>> {

        @Override
        public void writeRequest(UUID link, Field to) {
            to.tag().put(to.message(), link.getMostSignificantBits(), link.getLeastSignificantBits());
        }

        @Override
        public UUID readRequest(Field from) {
            return from.tag()
                    .numbers(from.message(), 2)
                    .map(id -> new UUID(id.get(0), id.get(1)))
                    .orElseThrow(Field::unreadable);
        }

        @Override
        public void writeAnswer(Optional<NodeLinkReport> answer, Field to) {
            answer.ifPresent(to::putJson);
        }

        @Override
        public Optional<Optional<NodeLinkReport>> readAnswer(Field from) {
            return Optional.of(from.json(NodeLinkReport.class));
        }
    }

    /** The topics of a Metadata request, answered by a line for each intact one that the response describes. */
    static final class IntactTopics implements Envelope<List<String>, Set<String>> {

        @Override
        public void writeRequest(List<String> topics, Field to) {
            MetadataRequestData request = ((MetadataRequestData) to.message()).setAllowAutoTopicCreation(false);
            topics.forEach(name -> request.topics().add(new MetadataRequestData.MetadataRequestTopic().setName(name)));
            to.put("");
        }

        @Override
        public List<String> readRequest(Field from) {
            return Stream.ofNullable(((MetadataRequestData) from.message()).topics())
                    .flatMap(List::stream)
                    .map(topic -> topic.name())
                    .filter(Objects::nonNull)
                    .toList();
        }

        @Override
        public void writeAnswer(Set<String> intact, Field to) {
            to.put(((MetadataResponseData) to.message())
                    .topics().stream()
                            .filter(topic -> topic.errorCode() == Errors.NONE.code() && intact.contains(topic.name()))
                            .map(topic -> topic.name())
                            .collect(Collectors.joining("\n")));
        }

        /** A response without the field makes the link ask another node. */
        @Override
        public void writeRefusal(AdminException refusal, Field request, Field to) {}

        @Override
        public Optional<Set<String>> readAnswer(Field from) {
            return from.text().map(names -> names.lines().collect(Collectors.toSet()));
        }

        @Override
        public boolean extendsResponse() {
            return true;
        }
    }

    /** JSON in both directions. A refusal is an empty field, since a missing one means that the source has no such state. */
    static final class Source implements Envelope<SourceState.Question, Optional<SourceState>> {

        @Override
        public void writeRequest(SourceState.Question question, Field to) {
            to.putJson(question);
        }

        @Override
        public SourceState.Question readRequest(Field from) {
            return from.json(SourceState.Question.class).orElseThrow(Field::unreadable);
        }

        @Override
        public void writeAnswer(Optional<SourceState> answer, Field to) {
            answer.ifPresent(to::putJson);
        }

        @Override
        public void writeRefusal(AdminException refusal, Field request, Field to) {
            to.put("");
        }

        @Override
        public Optional<Optional<SourceState>> readAnswer(Field from) {
            if (from.text().filter(String::isEmpty).isPresent()) {
                throw AdminException.unavailable("the source cannot read its metadata");
            }
            return Optional.of(from.json(SourceState.class));
        }

        @Override
        public boolean extendsResponse() {
            return true;
        }
    }

    /** An answer that is true if the field is present. */
    static final class Flag implements WithoutArguments<Boolean> {

        @Override
        public void writeAnswer(Boolean answer, Field to) {
            if (answer) {
                to.put("");
            }
        }

        @Override
        public Optional<Boolean> readAnswer(Field from) {
            return Optional.of(from.isPresent());
        }

        @Override
        public boolean extendsResponse() {
            return true;
        }
    }
}

package io.barnabas.net.broker.api;

import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;

/**
 * Elements of responses with random hash codes. The generated response classes hold some lists as hash tables with linear
 * probing, keyed by names that the client chose: many names with one hash code take time quadratic in their number. These
 * elements are never looked up by name, so their hash codes need not depend on it.
 */
public final class HashFloodSafe {

    private HashFloodSafe() {}

    /** A topic of AddPartitionsToTxnResponseData. */
    public static final class AddedTopic extends AddPartitionsToTxnTopicResult {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A partition of AddPartitionsToTxnResponseData. */
    public static final class AddedPartition extends AddPartitionsToTxnPartitionResult {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of CreateTopicsResponseData. */
    public static final class CreatedTopic extends CreatableTopicResult {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A group of DeleteGroupsResponseData. */
    public static final class DeletedGroup extends DeletableGroupResult {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A partition of OffsetDeleteResponseData. */
    public static final class DeletedOffset extends OffsetDeleteResponsePartition {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of OffsetDeleteResponseData. */
    public static final class DeletedOffsetsTopic extends OffsetDeleteResponseTopic {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A partition of DeleteRecordsResponseData. */
    public static final class DeletedRecords extends DeleteRecordsPartitionResult {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of DeleteRecordsResponseData. */
    public static final class DeletedRecordsTopic extends DeleteRecordsTopicResult {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of DeleteTopicsResponseData. */
    public static final class DeletedTopic extends DeletableTopicResult {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of DescribeTopicPartitionsResponseData. */
    public static final class DescribedTopic extends DescribeTopicPartitionsResponseTopic {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of OffsetForLeaderEpochResponseData. */
    public static final class EpochEnds extends OffsetForLeaderTopicResult {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of MetadataResponseData. */
    public static final class MetadataTopic extends MetadataResponseTopic {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of ProduceResponseData. */
    public static final class ProducedTopic extends TopicProduceResponse {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A feature of UpdateFeaturesResponseData. */
    public static final class UpdatedFeature extends UpdatableFeatureResult {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of AlterShareGroupOffsetsResponseData. */
    public static final class MovedShareTopic extends AlterShareGroupOffsetsResponseTopic {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of ShareFetchResponseData. */
    public static final class SharedTopic extends ShareFetchableTopicResponse {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** A topic of ShareAcknowledgeResponseData. */
    public static final class AcknowledgedTopic extends ShareAcknowledgeTopicResponse {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }
}

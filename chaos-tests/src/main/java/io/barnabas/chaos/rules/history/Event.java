package io.barnabas.chaos.rules.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** One event of a history. The JSON names are the format of the journal, which later releases must read. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "event")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Event.RunStarted.class, name = "run"),
    @JsonSubTypes.Type(value = Event.TopicDeclared.class, name = "topic"),
    @JsonSubTypes.Type(value = Event.Invocation.class, name = "invoke"),
    @JsonSubTypes.Type(value = Event.Completion.class, name = "complete"),
    @JsonSubTypes.Type(value = Event.TurnBegin.class, name = "turn"),
    @JsonSubTypes.Type(value = Event.FaultBegin.class, name = "fault"),
    @JsonSubTypes.Type(value = Event.FaultEnd.class, name = "healed"),
    @JsonSubTypes.Type(value = Event.Noted.class, name = "fact")
})
public sealed interface Event {

    /**
     * Returns the time in nanoseconds of the run's monotonic clock. It is never less than that of the previous event.
     */
    long timeNs();

    /**
     * The parameters of the run, with which it can be repeated from its journal.
     *
     * @param wallClockMs the start time, in milliseconds since 1970
     */
    record RunStarted(
            @JsonProperty("t") long timeNs,
            @JsonProperty("scenario") String scenario,
            @JsonProperty("seed") long seed,
            @JsonProperty("nodes") int nodes,
            @JsonProperty("wall") long wallClockMs)
            implements Event {}

    /**
     * The rules by which acknowledged records of a topic may be removed. It precedes the topic's first record. A topic
     * that is not declared keeps all records.
     *
     * @param compacted whether a record may be removed when there is a later one with its key
     * @param trimmed whether retention or DeleteRecords may move the log start offset
     */
    record TopicDeclared(
            @JsonProperty("t") long timeNs,
            @JsonProperty("topic") String topic,
            @JsonProperty("compacted") boolean compacted,
            @JsonProperty("trimmed") boolean trimmed)
            implements Event {}

    /**
     * The start of a client's operation.
     *
     * @param operation the operation's number, unique within the run
     * @param client the calling thread or process; each reader is one client
     */
    record Invocation(
            @JsonProperty("t") long timeNs,
            @JsonProperty("op") long operation,
            @JsonProperty("client") int client,
            @JsonProperty("call") Call call)
            implements Event {}

    /** The end of an operation: the client has received a response, or has stopped waiting. */
    record Completion(
            @JsonProperty("t") long timeNs,
            @JsonProperty("op") long operation,
            @JsonProperty("result") Result result) implements Event {}

    /**
     * The start of a scenario's turn, to which the following faults belong.
     *
     * @param scenario its name; empty for the time after the last scenario
     */
    record TurnBegin(
            @JsonProperty("t") long timeNs,
            @JsonProperty("scenario") String scenario) implements Event {}

    /**
     * The start of a fault, recorded before it is injected.
     *
     * @param fault the fault's number, unique within the run
     * @param kind for example {@code kill}
     * @param targets the affected nodes, links or directories
     */
    record FaultBegin(
            @JsonProperty("t") long timeNs,
            @JsonProperty("fault") long fault,
            @JsonProperty("kind") String kind,
            @JsonProperty("targets") List<String> targets)
            implements Event {

        public FaultBegin {
            targets = List.copyOf(targets);
        }
    }

    /** The end of a fault: the node was restarted, or the link restored. */
    record FaultEnd(
            @JsonProperty("t") long timeNs,
            @JsonProperty("fault") long fault) implements Event {}

    /** An observation of the harness. */
    record Noted(
            @JsonProperty("t") long timeNs,
            @JsonProperty("fact") Fact fact) implements Event {}
}

package io.barnabas.chaos.rules.history;

/** A receiver of the events of a run, once and in order. */
public interface Observer {

    /** Called when a topic is declared. */
    default void declared(Event.TopicDeclared topic) {}

    /** Called when a client starts an operation. */
    default void invoked(Event.Invocation invocation) {}

    /** Called when an operation has ended. Operations that never ended come after all other events. */
    default void completed(Operation operation) {}

    /** Called when the turn of a scenario begins. */
    default void turnBegan(Event.TurnBegin turn) {}

    /** Called when a fault begins. */
    default void faultBegan(Event.FaultBegin fault) {}

    /** Called when a fault is healed. */
    default void faultEnded(Event.FaultEnd fault) {}

    /** Called for each fact. */
    default void noted(Event.Noted noted) {}

    /** Called after the last event, with its time. The operations without a completion follow. */
    default void ended(long timeNs) {}
}

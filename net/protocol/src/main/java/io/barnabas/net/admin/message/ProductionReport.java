package io.barnabas.net.admin.message;

import java.util.List;

/**
 * The result of the production check. The components are the fields of its JSON.
 *
 * @param ready whether no check has an objection
 */
public record ProductionReport(boolean ready, List<Check> checks) {

    /**
     * One subject of the check.
     *
     * @param name the subject, for programs
     * @param title what holds if there is no objection
     */
    public record Check(String name, String title, List<Objection> objections) {}

    /** A sentence that says what is wrong, and one that says how to fix it, with commands in single quotes. */
    public record Objection(String text, String fix) {}
}

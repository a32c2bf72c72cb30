package io.barnabas.chaos.manual;

import java.util.List;
import java.util.stream.Stream;

/** Classifies every command, with a line that runs it on the cluster of {@link UniformRunsTest}. */
final class CommandTable {

    /** What a command does, which decides the options that it must have. */
    enum Kind {
        /** Prints facts. */
        SHOWS,
        /** Prints facts until it is stopped. */
        STREAMS,
        /** Prints the result of work that takes long or needs more than one open node; its own tests run it. */
        REPORTS,
        /** Can destroy data or lower durability. */
        DESTROYS,
        /** Neither: it creates, runs or moves something, or its output is a script or a file. */
        OTHER
    }

    /**
     * One use of a command.
     *
     * @param arguments what follows the command's name
     * @param expected a part of the output. After {@code !}, a part of the refusal, where one healthy node cannot do more
     */
    record Use(Kind kind, String command, String arguments, String expected) {

        String line() {
            return (command + " " + arguments).strip();
        }

        @Override
        public String toString() {
            return line();
        }
    }

    private static final String TABLE = """
            SHOWS    | status                 |                                          | "status"
            STREAMS  | top                    | --once                                   | "recordsPerSecond"
            SHOWS    | events                 |                                          | Created topics
            SHOWS    | audit                  | --topic archive                          | "kind":"change"
            SHOWS    | client list            | --topic paid                             | "paid:0"
            SHOWS    | space list             |                                          | "prefix":"team."
            SHOWS    | topic list             | --deleted                                | [
            SHOWS    | cluster info           |                                          | "leader":1
            SHOWS    | profile list           |                                          | []
            STREAMS  | consume                | orders -p 0 -n 1                         | "offset":0
            SHOWS    | topic list             |                                          | "orders"
            SHOWS    | topic list             | --under-replicated                       | []
            SHOWS    | topic describe         | orders                                   | "partition":1
            SHOWS    | config describe        | topic:archive                            | "value":"-1"
            STREAMS  | tail                   | orders --from beginning --no-follow      | "value":"a"
            STREAMS  | partition tail         | orders:0 --last 1 --no-follow            | "value":"c"
            STREAMS  | consume                | orders --group one --from beginning --max 1 | "offset":0
            STREAMS  | topic consume          | orders --group two --from beginning --max 1 | "offset":0
            STREAMS  | take                   | orders --group workers --max 1           | "offset":0
            STREAMS  | find                   | paid 4711                                | "value":"open"
            STREAMS  | get                    | paid 4711                                | "value":"open"
            SHOWS    | schema list            | --prefix none                            | []
            SHOWS    | schema get             | orders-value                             | "version":2
            SHOWS    | schema describe        | orders-value                             | "version":1
            SHOWS    | schema check           | orders-value DIR/long.avsc               | "compatible":true
            SHOWS    | schema diff            | orders-value                             | "from":1
            SHOWS    | schema config          |                                          | "BACKWARD"
            SHOWS    | group list             |                                          | "billing"
            SHOWS    | group describe         | billing                                  | "coordinatorId":1
            SHOWS    | group lag              | billing --now                            | "lag":2
            SHOWS    | group dead-letters     | workers                                  | []
            SHOWS    | group redrive          | workers --dry-run                        | "redriven":0
            SHOWS    | delayed list           | reminders                                | "waiting":3
            SHOWS    | table list             |                                          | []
            SHOWS    | transaction list       |                                          | "payer"
            SHOWS    | transaction describe   | payer                                    | "timeoutMs":900000
            SHOWS    | transaction hanging    |                                          | "heldBack":1
            SHOWS    | user list              |                                          | "rules":1
            SHOWS    | acl list               | --user anna                              | "topic:reports"
            SHOWS    | quota list             |                                          | []
            SHOWS    | access explain         | anna write reports                       | "allowed":false,"superUser":false,"rule":null
            SHOWS    | export                 |                                          | "orders"
            SHOWS    | apply                  | DIR/orders.yaml --prune --dry-run        | This deletes topic archive
            SHOWS    | quorum status          |                                          | "leader"
            SHOWS    | upgrade status         |                                          | "level"
            SHOWS    | node list              |                                          | "id":1
            SHOWS    | node describe          | 1                                        | "id":1
            SHOWS    | node log-dirs          |                                          | "node":1
            SHOWS    | balance                |                                          | "planned"
            SHOWS    | link status            |                                          | []
            SHOWS    | link list              |                                          | []
            SHOWS    | partition describe     | orders                                   | "role":"leader"
            SHOWS    | partition verify       | orders                                   | "outcome":"unreplicated"
            SHOWS    | partition elect        | orders                                   | orders:0
            STREAMS  | log dump               | DATA                                     | offset
            SHOWS    | log verify             | DATA                                     | {
            SHOWS    | set-aside list         |                                          | []
            SHOWS    | chaos list             |                                          | "name"
            SHOWS    | chaos attack           | --list                                   | "description"

            DESTROYS | topic delete           | __consumer_offsets                       | !read-only
            DESTROYS | topic delete           | orders                                   | 2 partitions and up to 3 records
            DESTROYS | topic delete           | orders --erase                           | 2 partitions and up to 3 records
            DESTROYS | space delete           | team.                                    | This deletes space team.
            DESTROYS | space delete           | missing.                                 | !no space 'missing.'
            DESTROYS | topic delete           | missing                                  | !no topic 'missing'
            DESTROYS | topic alter            | orders --config cleanup.policy=compact   | turns on compaction
            DESTROYS | topic alter            | orders --partitions 3 --replication-factor 1 | Nothing would be lost
            DESTROYS | topic alter            | orders --partitions 1                    | !partitions
            DESTROYS | config set             | topic:orders retention.ms=1h             | older than 1 hour
            DESTROYS | config set             | nodes log.retention.ms=1d                | older than 1 day
            DESTROYS | config set             | node:1 log.retention.ms=10d              | older than 10 days
            DESTROYS | config set             | topic:orders retention.ms=-5             | !retention.ms
            DESTROYS | config unset           | topic:archive retention.ms               | older than 30 days
            DESTROYS | config unset           | nodes log.retention.ms                   | older than 7 days
            DESTROYS | group delete           | billing                                  | group billing with the offsets on orders:0
            DESTROYS | group delete           | billing --topic orders                   | the offsets on orders:0 of group billing
            DESTROYS | group delete           | workers                                  | group workers
            DESTROYS | group delete           | missing                                  | !no group 'missing'
            DESTROYS | group delete           | busy                                     | !has active members
            DESTROYS | group delete           | busy --topic archive                     | !are consuming topic archive
            DESTROYS | group reset-offsets    | billing --to-latest                      | dry run
            DESTROYS | transaction abort      | payer                                    | has written to paid:0
            DESTROYS | transaction abort      | --partition paid --producer PRODUCER     | !a live transaction of the transactional id payer
            DESTROYS | delayed cancel         | reminders --key a                        | cancels 1 waiting record
            DESTROYS | delayed cancel         | reminders --key z                        | !no record with the key
            DESTROYS | user remove            | anna                                     | anna may read topic:reports
            DESTROYS | acl remove             | anna read reports                        | anna may read topic:reports
            DESTROYS | acl remove             | anna write reports                       | !no such ACL
            DESTROYS | schema delete          | orders-value                             | orders-value with 2 versions
            DESTROYS | schema delete          | orders-value --version 1 --permanent     | permanently removes version 1 of orders-value
            DESTROYS | apply                  | DIR/orders.yaml --prune                  | This deletes topic archive
            DESTROYS | partition trim         | orders --before end                      | dry run
            DESTROYS | partition move         | orders --to 1                            | dry run
            DESTROYS | partition move-dir     | orders --node 1 --to DATA                | dry run
            DESTROYS | partition repair       | orders --node 1                          | orders
            DESTROYS | partition recover      | --all                                    | partition
            DESTROYS | set-aside delete       | orders                                   | !no set-aside log matches orders
            DESTROYS | node decommission      | 1                                        | !no node would be left
            DESTROYS | quorum remove-voter    | 1                                        | !vote
            DESTROYS | link update            | missing --all                            | !no link 'missing'
            DESTROYS | link failover          | missing                                  | !no link 'missing'
            DESTROYS | link reverse           | missing                                  | !no link 'missing'
            DESTROYS | link delete            | missing                                  | !no link 'missing'
            DESTROYS | upgrade finish         |                                          | level
            DESTROYS | quorum confirm-settings |                                         | need no confirmation
            DESTROYS | storage take-over      |                                          | !has no storage.url
            DESTROYS | storage fork           |                                          | !has no storage.url
            DESTROYS | table rebuild          | orders                                   | !has no tables
            DESTROYS | table erase            | orders --key a                           | !has no tables
            DESTROYS | table delete           | orders                                   | !has no tables
            DESTROYS | quorum recover         | --config CONFIG                          | !needs no recovery
            DESTROYS | quorum rejoin          | --config CONFIG --to 2@127.0.0.1:1       | !node 1 is running

            REPORTS  | quorum bootstrap, quorum join-token, follow, restore, chaos run, chaos replay
            REPORTS  | link create, set-aside restore
            REPORTS  | chaos standby
            REPORTS  | table describe, table verify, bench find
            REPORTS  | bench produce, bench consume, bench end-to-end, bench failover, bench move, bench partitions
            REPORTS  | bench transactions, bench streams, bench queue, bench mixed, bench limit, bench compare
            REPORTS  | bench commits, bench rebalance, bench coordinator, bench link, bench delayed

            OTHER    | demo, start, bundle, manual, completion, produce, topic produce, topic create, topic add-partitions
            OTHER    | schema register, schema import, user add, user passwd, acl add, quota set, quota unset
            OTHER    | space create, space alter, topic undelete
            OTHER    | profile add, profile use, profile remove
            OTHER    | link pause, link resume, link clear-gaps
            OTHER    | quorum stop, quorum format, quorum secure, quorum renew-certificate, quorum replace-ca
            OTHER    | quorum add-voter, quorum transfer, node start, node drain
            """;

    private CommandTable() {}

    static Stream<Use> uses() {
        return TABLE.lines().filter(line -> !line.isBlank()).flatMap(CommandTable::parse);
    }

    static Stream<Use> uses(Kind... kinds) {
        return uses().filter(use -> List.of(kinds).contains(use.kind()));
    }

    private static Stream<Use> parse(String line) {
        List<String> cells = Stream.of(line.split("\\|")).map(String::strip).toList();
        Kind kind = Kind.valueOf(cells.getFirst());
        return cells.size() == 2
                ? Stream.of(cells.get(1).split(", ")).map(command -> new Use(kind, command, "", ""))
                : Stream.of(new Use(kind, cells.get(1), cells.get(2), cells.get(3)));
    }
}

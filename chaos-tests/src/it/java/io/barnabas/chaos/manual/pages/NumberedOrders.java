package io.barnabas.chaos.manual.pages;

import io.barnabas.chaos.manual.site.Machine;
import java.util.List;
import java.util.regex.Pattern;

/** Writes and reads records such as "order 1001", so that a test can tell which records a cluster has. */
final class NumberedOrders {

    private static final Pattern ORDER = Pattern.compile("order ([0-9]+)");

    private NumberedOrders() {}

    /** Sends the orders to the first partition of the topic {@code orders}. */
    static void send(Machine machine, int first, int last) {
        machine.run("seq -f 'order %g' " + first + " " + last + " | barnabas produce orders --partition 0");
    }

    /** Returns the numbers of the next orders that the group {@code billing} reads. */
    static List<Integer> consume(Machine machine, int count) {
        return numbersIn(machine.run("barnabas consume orders --group billing --from beginning --max " + count));
    }

    /** Returns the numbers of all orders in a topic. */
    static List<Integer> readAll(Machine machine, String topic) {
        return numbersIn(machine.run("barnabas tail " + topic + " --from beginning --no-follow"));
    }

    static List<Integer> numbersIn(String output) {
        return ORDER.matcher(output)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }

    /** Waits until the group {@code billing} has this offset on the first partition. */
    static void awaitCommitted(Machine machine, long offset) {
        machine.await("barnabas group lag billing --now | grep -E '^orders +0 +" + offset + " '");
    }
}

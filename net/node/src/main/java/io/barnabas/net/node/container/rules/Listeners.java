package io.barnabas.net.node.container.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Completes the listeners and their advertised addresses as Kafka's images do. */
final class Listeners {

    static final String BOUND = "listeners";
    static final String ADVERTISED = "advertised.listeners";
    static final String PLAINTEXT = "PLAINTEXT";

    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String CONTROLLER = "CONTROLLER";
    private static final Pattern ENTRY = Pattern.compile("([^:]+)://(.*:[0-9]+)");
    private static final Pattern SPACE = Pattern.compile("\\s");

    /** @param name in capitals */
    record Listener(String name, Address address) {}

    private final Settings settings;
    /** The names of the listeners for clients. */
    private final List<String> clients = new ArrayList<>();

    private final Map<String, Address> bound = new LinkedHashMap<>();
    private final Map<String, Address> advertised = new LinkedHashMap<>();
    private boolean isPortAssumed;

    private Listeners(Settings settings) {
        this.settings = settings;
    }

    static Listeners complete(Environment environment, Settings settings, Storage storage) {
        Listeners listeners = new Listeners(settings);
        settings.putDefault("controller.listener.names", CONTROLLER);
        Optional<AdvertisedHost> host = AdvertisedHost.take(environment, settings, storage);
        if (host.isPresent()) {
            listeners.advertised.put(PLAINTEXT, host.get().address());
            listeners.isPortAssumed = host.get().isPortAssumed();
        }
        listeners.bind();
        listeners.advertise(environment.variable("HOSTNAME"));
        listeners.completeProtocols();
        return listeners;
    }

    static List<Listener> parse(Settings settings, String key) {
        List<Listener> listeners = new ArrayList<>();
        for (String item : withoutSpaces(settings.get(key)).split(",", -1)) {
            Matcher entry = ENTRY.matcher(item);
            if (entry.matches()) {
                listeners.add(new Listener(entry.group(1).toUpperCase(Locale.ROOT), Address.of(entry.group(2))));
            } else if (!item.isEmpty()) {
                throw new RefusalException(settings.variableOf(key) + " contains '" + item
                        + "', which is not a valid listener; expected a comma-separated list of NAME://HOST:PORT");
            }
        }
        return listeners;
    }

    static Map<String, Address> byName(List<Listener> listeners) {
        Map<String, Address> addresses = new LinkedHashMap<>();
        for (Listener listener : listeners) {
            addresses.put(listener.name(), listener.address());
        }
        return addresses;
    }

    static String withoutSpaces(String text) {
        return SPACE.matcher(text).replaceAll("");
    }

    /** Without {@code listeners}, the node listens on the advertised ports of all interfaces. */
    private void bind() {
        StringJoiner derived = new StringJoiner(",").setEmptyValue("PLAINTEXT://0.0.0.0:9092");
        for (Listener listener : parse(settings, ADVERTISED)) {
            advertised.put(listener.name(), listener.address());
            derived.add(listener.name() + "://0.0.0.0:" + listener.address().port());
        }
        settings.putDefault(BOUND, derived.toString());
        List<String> controllers = settings.broker().controllerListeners();
        for (Listener listener : parse(settings, BOUND)) {
            bound.put(listener.name(), listener.address());
            if (!controllers.contains(listener.name())) {
                clients.add(listener.name());
            }
        }
        if (clients.isEmpty()) {
            throw new RefusalException(
                    settings.variableOf(BOUND) + " has no listener for clients: add one, such as PLAINTEXT://:9092");
        }
    }

    private void advertise(String hostName) {
        String ownHost = settings.isForBitnami() ? hostName : "localhost";
        StringJoiner list = new StringJoiner(",");
        for (String name : clients) {
            Address own = Objects.requireNonNull(bound.get(name));
            Address address = advertised.getOrDefault(
                    name, Address.isWildcard(own.host()) ? new Address(ownHost, own.port()) : own);
            // Kafka leaves the host out for the machine's name.
            advertised.put(name, address.host().isEmpty() ? new Address(hostName, address.port()) : address);
            list.add(name + "://" + advertised(name));
        }
        for (String name : advertised.keySet()) {
            if (!bound.containsKey(name)) {
                list.add(name + "://" + advertised(name));
            }
        }
        settings.put(ADVERTISED, list.toString());
    }

    private void completeProtocols() {
        // The image confluent-local has this default.
        if (bound.containsKey("PLAINTEXT_HOST")) {
            settings.putDefault(PROTOCOLS, "PLAINTEXT_HOST:PLAINTEXT");
        }
        if (settings.has(PROTOCOLS)) {
            settings.put(PROTOCOLS, settings.get(PROTOCOLS).toUpperCase(Locale.ROOT));
        }
    }

    /** Gives the console and the schema registry their usual ports, or the next lower ones that no listener has. */
    void placeHttp() {
        settings.putDefault("http.listener", Address.ALL_INTERFACES + ":" + freePort(9090, -1));
        settings.putDefault(
                "schema.registry.listener",
                Address.of(settings.get("http.listener")).host() + ":" + freePort(8081, -1));
    }

    /** Returns the first port from this one on that no listener has. */
    int freePort(int first, int step) {
        List<String> taken = bound.values().stream().map(Address::port).toList();
        int port = first;
        while (taken.contains(Integer.toString(port))) {
            port += step;
        }
        return port;
    }

    List<String> clients() {
        return List.copyOf(clients);
    }

    /** The name of the listener whose port the metadata quorum takes. */
    String controller() {
        return settings.broker().controllerListeners().stream().findFirst().orElse(CONTROLLER);
    }

    Optional<Address> controllerAddress() {
        return Optional.ofNullable(bound.get(controller()));
    }

    void addController(String port) {
        Address address = new Address(Address.ALL_INTERFACES, port);
        bound.put(controller(), address);
        settings.put(BOUND, settings.get(BOUND) + "," + controller() + "://" + address);
    }

    Address advertised(String name) {
        return Objects.requireNonNull(advertised.get(name));
    }

    /** Whether the advertised port of PLAINTEXT is a default, which may not be the published one. */
    boolean isPortAssumed() {
        return isPortAssumed;
    }

    /** Returns the security protocol of a listener; empty when the settings give it none. */
    String protocol(String name) {
        return settings.broker().protocolOf(name).orElse("");
    }

    /** The name of the listener over which Kafka's brokers would reach each other. */
    String betweenBrokers() {
        String named = settings.get(
                        "inter.broker.listener.name", settings.get("security.inter.broker.protocol", PLAINTEXT))
                .toUpperCase(Locale.ROOT);
        if (advertised.containsKey(named)) {
            return named;
        }
        for (String name : clients) {
            if (protocol(name).equals(PLAINTEXT)) {
                return name;
            }
        }
        return clients.getFirst();
    }
}

package io.barnabas.net.node.container.rules;

import java.util.Optional;

/**
 * The address of the listener PLAINTEXT by the settings of Kafka before 3.0: {@code advertised.host.name} and
 * {@code advertised.port}. They default to {@code host.name} and {@code port}, whatever {@code listeners} says.
 *
 * @param isPortAssumed whether only a host is given; wurstmeister's image would ask Docker for the port
 */
record AdvertisedHost(Address address, boolean isPortAssumed) {

    static final String HOST = "advertised.host.name";
    private static final String PORT = "advertised.port";
    private static final int MAX_PORT = 65_535;

    /** Takes these settings; empty when they are not given, or {@code advertised.listeners} overrides them. */
    static Optional<AdvertisedHost> take(Environment environment, Settings settings, Storage storage) {
        if (settings.has(Listeners.ADVERTISED) || !(settings.has(HOST) || settings.has(PORT))) {
            return Optional.empty();
        }
        String port = takePort(settings, "port", "9092");
        boolean isPortAssumed = !settings.has(Listeners.BOUND) && !settings.has(PORT);
        settings.putDefault(Listeners.BOUND, "PLAINTEXT://0.0.0.0:" + port);
        Address bound =
                Listeners.byName(Listeners.parse(settings, Listeners.BOUND)).get(Listeners.PLAINTEXT);
        if (bound == null) {
            storage.refuseNewNode(settings.variableOf(settings.has(HOST) ? HOST : PORT)
                    + " applies to a listener named PLAINTEXT, which does not exist; set the addresses in "
                    + settings.prefix() + "ADVERTISED_LISTENERS");
            return Optional.empty();
        }
        if (!settings.has(PORT) && !bound.port().equals(port)) {
            environment.warn(
                    "port " + port + " is advertised to clients, as Kafka would do, although the listener uses port "
                            + bound.port() + "; set " + settings.prefix() + "ADVERTISED_PORT to change this");
        }
        String advertisedPort = takePort(settings, PORT, port);
        return Optional.of(new AdvertisedHost(new Address(takeHost(settings, bound), advertisedPort), isPortAssumed));
    }

    private static String takePort(Settings settings, String key, String fallback) {
        String port = Listeners.withoutSpaces(settings.take(key));
        if (port.isEmpty()) {
            return fallback;
        }
        if (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) < 1 || Integer.parseInt(port) > MAX_PORT) {
            throw new RefusalException(settings.variableOf(key) + " is '" + port
                    + "', which is not a port; expected a number from 1 to 65535");
        }
        return port;
    }

    private static String takeHost(Settings settings, Address bound) {
        String own = settings.take("host.name", bound.host());
        String host =
                settings.take(HOST, Address.isWildcard(own) ? "localhost" : own).strip();
        if (host.matches("[0-9A-Fa-f.]*:[0-9A-Fa-f.]*:[0-9A-Fa-f.:]*")) {
            return "[" + host + "]";
        }
        if (!host.matches("[A-Za-z0-9._-]+|\\[[0-9A-Fa-f.:]+]")) {
            throw new RefusalException(settings.variableOf(HOST) + " gives '" + host
                    + "', which is not a valid host; expected a name or an address, without a port");
        }
        return host;
    }
}

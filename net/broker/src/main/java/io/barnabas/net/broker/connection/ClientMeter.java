package io.barnabas.net.broker.connection;

import io.barnabas.net.admin.message.ClientMessages;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.clients.ClientRegistry;
import io.barnabas.net.broker.security.login.Login;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Finds the client that a connection's requests count for. It changes with the login and the client id. */
final class ClientMeter {

    /** Reads {@code errorCode} of a response, if it has the field. */
    private static final ClassValue<Optional<MethodHandle>> ERROR_CODE = new ClassValue<>() {
        @Override
        protected Optional<MethodHandle> computeValue(Class<?> message) {
            try {
                return Optional.of(MethodHandles.publicLookup()
                        .findVirtual(message, "errorCode", MethodType.methodType(short.class))
                        .asType(MethodType.methodType(short.class, ApiMessage.class)));
            } catch (ReflectiveOperationException _) {
                return Optional.empty();
            }
        }
    };

    private final ClientRegistry registry;
    private final String listener;
    private final Login login;
    private volatile ClientActivity current = ClientActivity.NONE;
    private boolean hasJoined;
    private @Nullable String clientId;
    private ClientInformation software = ClientInformation.EMPTY;

    ClientMeter(ClientRegistry registry, String listener, Login login) {
        this.registry = registry;
        this.listener = listener;
        this.login = login;
    }

    /** Returns the client of a request. For the connection's event loop. */
    @SuppressWarnings("ReferenceEquality") // The connection keeps its instance until the client names another.
    ClientActivity of(@Nullable String id, ClientInformation named, InetSocketAddress remote, long nowNs) {
        long nowMs = TimeUnit.NANOSECONDS.toMillis(nowNs);
        if ((!hasJoined || named != software || !Objects.equals(id, clientId)) && login.isKnown()) {
            end(nowNs);
            hasJoined = true;
            clientId = id;
            software = named;
            current = registry.join(
                    new ClientMessages.Name(
                            login.principal(),
                            Objects.toString(id, ""),
                            remote.getAddress().getHostAddress(),
                            named.equals(ClientInformation.EMPTY)
                                    ? ""
                                    : (named.softwareName() + " " + named.softwareVersion()).strip(),
                            listener),
                    nowMs);
        }
        if (hasJoined) {
            registry.use(current, nowMs);
        }
        return current;
    }

    /** Counts a response, which is null if there is none. For any thread. */
    void answered(ApiKeys request, @Nullable ApiMessage body, int throttleMs) {
        if (throttleMs > 0) {
            current.throttled(throttleMs);
        }
        // A client without an ACL gets no further than FindCoordinator, which has an error for each name.
        short code = switch (body) {
            case null -> 0;
            case FindCoordinatorResponseData found
            when !found.coordinators().isEmpty() ->
                rejection(found.coordinators().stream().map(one -> one.errorCode()));
            default -> errorCode(body);
        };
        if (code != 0) {
            current.failed(request, Errors.forCode(code));
        }
    }

    private static short rejection(Stream<Short> codes) {
        return codes.filter(code -> code != 0 && ClientActivity.isRejection(Errors.forCode(code)))
                .findFirst()
                .orElse((short) 0);
    }

    private static short errorCode(ApiMessage body) {
        MethodHandle getter = ERROR_CODE.get(body.getClass()).orElse(null);
        try {
            return getter == null ? 0 : (short) getter.invokeExact(body);
        } catch (Throwable e) {
            throw new IllegalStateException(body.getClass() + " does not tell its error", e);
        }
    }

    void end(long nowNs) {
        if (hasJoined) {
            hasJoined = false;
            registry.leave(current, TimeUnit.NANOSECONDS.toMillis(nowNs));
        }
    }
}

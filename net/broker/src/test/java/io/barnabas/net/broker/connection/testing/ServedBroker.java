package io.barnabas.net.broker.connection.testing;

import io.barnabas.log.RecordValidator;
import io.barnabas.net.ConnectionLimit;
import io.barnabas.net.OpenFiles;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.config.NodeChecks;
import io.barnabas.net.broker.api.record.AppendPolicy;
import io.barnabas.net.broker.clients.ClientRegistry;
import io.barnabas.net.broker.connection.ApiTable;
import io.barnabas.net.broker.connection.KafkaEventLoops;
import io.barnabas.net.broker.connection.KafkaListener;
import io.barnabas.net.broker.connection.KafkaListenerConfig;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.RequestLatencies;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.KafkaApis;
import io.barnabas.net.frame.FrameMemory;
import io.barnabas.net.tls.ListenerTls;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** A fake broker behind a real listener on a free port. Closing it fails when a slice was not given back. */
public final class ServedBroker implements AutoCloseable {

    private static final int THREADS = 2;

    private final FakeBroker broker;
    private final TestLanes lanes = new TestLanes(THREADS);
    private final KafkaEventLoops loops = new KafkaEventLoops(lanes.all());
    private final KafkaListener listener;
    private final ListenerSecurity security;

    /** Serves the broker with limits that no well-behaved test meets. */
    public ServedBroker(FakeBroker broker) throws IOException {
        this(broker, 100, Duration.ofMinutes(1));
    }

    public ServedBroker(FakeBroker broker, int maxConnections, Duration idleTimeout) throws IOException {
        this(broker, maxConnections, idleTimeout, ListenerSecurity.NONE, logins -> apis(broker, logins));
    }

    /** Serves those whom {@code security} lets in. */
    public ServedBroker(FakeBroker broker, ListenerSecurity security) throws IOException {
        this(broker, security, logins -> apis(broker, logins));
    }

    /** @param apis makes the table of APIs, given the threads that check passwords */
    public ServedBroker(FakeBroker broker, ListenerSecurity security, Function<Executor, ApiTable> apis)
            throws IOException {
        this(broker, 100, Duration.ofMinutes(1), security, apis);
    }

    private ServedBroker(
            FakeBroker broker,
            int maxConnections,
            Duration idleTimeout,
            ListenerSecurity security,
            Function<Executor, ApiTable> apis)
            throws IOException {
        this.broker = broker;
        this.listener = new KafkaListener(
                loops,
                new FrameMemory("tests", 256 << 20, broker.settings().maxRequestBytes()),
                new KafkaListenerConfig(
                        FakeBroker.LISTENER,
                        "127.0.0.1",
                        0,
                        broker.settings().maxRequestBytes(),
                        new ConnectionLimit("max.connections", maxConnections, OpenFiles.forNodes()),
                        idleTimeout,
                        security),
                apis.apply(loops.logins()));
        this.security = security;
        listener.bind();
        listener.open();
        broker.register(FakeBroker.ID, listener.port());
    }

    /** Returns the broker's own APIs, without those of the features. */
    public static ApiTable apis(Broker broker, Executor logins) {
        KafkaApis.Hooks hooks = new KafkaApis.Hooks(
                (_, _, _, _) -> new AppendPolicy.Append(RecordValidator.NONE),
                _ -> CompletableFuture.completedFuture(null),
                new NodeChecks((_, _) -> unsupported(), StandaloneBroker.WITHOUT_TLS));
        Extensions extensions = new Extensions(broker);
        AdminApis.all().forEach(api -> extensions.admin().serve(api, (_, _) -> unsupported()));
        return new ApiTable(
                KafkaApis.all(broker, extensions, hooks, logins),
                new RequestLatencies(),
                new ClientRegistry(),
                new EventLog(0, () -> 0));
    }

    private static <T> CompletableFuture<T> unsupported() {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("this broker has no features"));
    }

    /** The broker behind it. */
    public FakeBroker broker() {
        return broker;
    }

    /** The port it serves. */
    public int port() {
        return listener.port();
    }

    /** Open connections. */
    public int connections() {
        return listener.connections();
    }

    /** The latencies of the requests served. */
    public RequestLatencies latencies() {
        return listener.latencies();
    }

    /** A new client. */
    public KafkaSocket connect() throws IOException {
        return new KafkaSocket(port());
    }

    @Override
    public void close() {
        listener.close();
        security.tls().ifPresent(ListenerTls::close);
        loops.close();
        lanes.close();
        int open = broker.partitions().fakes().stream()
                .mapToInt(FakeReplica::openSlices)
                .sum();
        broker.close();
        if (open != 0) {
            throw new AssertionError(open + " slices of the log were not given back");
        }
    }
}

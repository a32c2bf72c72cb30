package io.barnabas.net.broker.http;

import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.common.security.QuotaKey;
import io.netty.handler.codec.http.HttpMethod;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;

/** Counts HTTP requests against their user's byte rate quotas, like those of a Kafka client without a client id. */
public final class UserQuotas {

    /** A request that would wait longer before it starts is rejected, so that waiting requests do not accumulate. */
    private static final long MAX_WAIT_MS = 2_000;

    /** The bytes of a streamed response that are counted at a time. */
    private static final int SLICE_BYTES = 64 << 10;

    private final ClientQuotas quotas;

    public UserQuotas(ClientQuotas quotas) {
        this.quotas = quotas;
    }

    /** Returns a page whose POST bodies count as produced, and whose other responses count as consumed. A stream needs a {@link Meter}. */
    public Page counted(Page records) {
        return request -> {
            if (request.method().equals(HttpMethod.POST)) {
                admit(request, QuotaKey.PRODUCED);
                use(request, QuotaKey.PRODUCED, request.body().length);
                return records.answer(request);
            }
            admit(request, QuotaKey.CONSUMED);
            Reply reply = records.answer(request);
            if (reply instanceof Reply.Whole whole) {
                use(request, QuotaKey.CONSUMED, whole.body().length);
            }
            return reply;
        };
    }

    /** Counts bytes, and waits until the user is within the quota again. */
    public void throttle(PageRequest request, QuotaKey key, long bytes) throws InterruptedException {
        // The quota may be raised in the meantime.
        for (long waitMs = use(request, key, bytes); waitMs > 0; waitMs = use(request, key, 0)) {
            TimeUnit.MILLISECONDS.sleep(Math.min(waitMs, MAX_WAIT_MS));
        }
    }

    private void admit(PageRequest request, QuotaKey key) throws RefusedException, InterruptedException {
        long waitMs = use(request, key, 0);
        if (waitMs > MAX_WAIT_MS) {
            throw new RefusedException(
                    429,
                    request.principal() + " has exceeded the quota " + key.kafkaName() + "; try again in "
                            + Math.ceilDiv(waitMs, 1000) + " s");
        }
        TimeUnit.MILLISECONDS.sleep(waitMs);
    }

    private long use(PageRequest request, QuotaKey key, long bytes) {
        return quotas.use(key, request.principal(), null, (double) bytes);
    }

    /** Sends a response at the rate of the user's quota. The user pays for what is sent or for what is searched, whichever is more. */
    public final class Meter extends FilterOutputStream {

        private final PageRequest request;
        private long sent;
        private long paid;

        public Meter(OutputStream out, PageRequest request) {
            super(out);
            this.request = request;
        }

        /** Waits until the quota allows for the bytes that were sent or searched so far. */
        public void payUpTo(long totalBytes) throws IOException {
            if (totalBytes > paid) {
                long waitMs = use(request, QuotaKey.CONSUMED, totalBytes - paid);
                paid = totalBytes;
                if (waitMs > 0) {
                    out.flush();
                    pause();
                }
            }
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            for (int done = 0; done < length; done += SLICE_BYTES) {
                int slice = Math.min(SLICE_BYTES, length - done);
                out.write(bytes, from + done, slice);
                sent += slice;
                payUpTo(sent);
            }
        }

        private void pause() throws InterruptedIOException {
            try {
                throttle(request, QuotaKey.CONSUMED, 0);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the node is stopping");
            }
        }
    }
}

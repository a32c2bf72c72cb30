package io.barnabas.net.broker.objectstore;

import com.google.api.client.googleapis.json.GoogleJsonError;
import com.google.api.client.googleapis.json.GoogleJsonResponseException;
import com.google.api.client.http.HttpResponseException;
import java.io.IOException;
import java.util.Objects;

/** The translation of the exceptions of Google's client into short messages for an operator. */
final class GoogleErrors {
    static final String SERVER = "a Google Cloud Storage server";

    private GoogleErrors() {}

    static int status(Exception e) {
        return e instanceof HttpResponseException refusal ? refusal.getStatusCode() : HttpRetries.NO_RESPONSE;
    }

    static IOException explained(String bucket, Exception e) {
        return new IOException(
                "bucket " + bucket + ": " + (e instanceof HttpResponseException refusal ? answer(refusal) : failure(e)),
                e);
    }

    /** A 404 that comes this far is not about an object; see {@link GoogleStore#requireBucket}. */
    private static String answer(HttpResponseException e) {
        int status = e.getStatusCode();
        GoogleJsonError error = e instanceof GoogleJsonResponseException json ? json.getDetails() : null;
        if (status == 404 && error != null) {
            return "no such bucket" + HttpErrors.status(status, "");
        }
        return withServerMessage(
                status == 401
                        ? "the credentials are missing, wrong or have expired"
                        : HttpErrors.summary(status, SERVER),
                e);
    }

    /** The server's message names the missing permission, the KMS key or the checksums. */
    private static String withServerMessage(String summary, HttpResponseException e) {
        String message = e instanceof GoogleJsonResponseException json && json.getDetails() != null
                ? json.getDetails().getMessage()
                : e.getContent();
        String line =
                HttpErrors.shortened(Objects.requireNonNullElse(message, "").replaceAll("\\s+", " "));
        return summary + HttpErrors.status(e.getStatusCode(), "") + (line.isBlank() ? "" : ": " + line);
    }

    static String failure(Throwable e) {
        return HttpErrors.failure(
                e,
                cause -> cause instanceof HttpResponseException refusal
                        ? withServerMessage("the request was rejected", refusal)
                        : null);
    }
}

package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ArchivedObjectException;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Words;
import io.barnabas.tasks.ExpectedFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The translation of the S3 client's exceptions into short messages for an operator. */
final class S3Errors {
    private static final int MAX_DETAIL = 600;

    private S3Errors() {}

    /** A failure to get credentials, whose message is complete. */
    static final class CredentialsException extends RuntimeException implements ExpectedFailure {
        CredentialsException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** Whether the object is missing. A 404 without this code is about the bucket, or comes from some other server. */
    static boolean isMissingObject(S3Exception e) {
        return e.statusCode() == 404 && code(e).equals("NoSuchKey");
    }

    static boolean isArchivedObject(S3Exception e) {
        return code(e).equals("InvalidObjectState");
    }

    static ArchivedObjectException archived(String bucket, String key) {
        return new ArchivedObjectException("bucket " + bucket + ": " + key + " is in an archive storage class, and"
                + " cannot be read until it is restored with S3's RestoreObject (InvalidObjectState)");
    }

    static IOException explained(String bucket, Exception e) {
        return new IOException("bucket " + bucket + ": " + (e instanceof S3Exception s3 ? answer(s3) : failure(e)), e);
    }

    private static String answer(S3Exception e) {
        String words = switch (code(e)) {
            case "NoSuchBucket" -> "no such bucket";
            case "InvalidAccessKeyId" -> "the server does not know the access key";
            case "SignatureDoesNotMatch" -> "the secret key is wrong";
            case "ExpiredToken" -> "the credentials have expired";
            case "RequestTimeTooSkewed" -> "this machine's clock differs too much from the server's";
            case "BadDigest" -> "the object was corrupted in transit";
            default -> "";
        };
        return words.isEmpty() ? withServerMessage(summary(e), e) : words + status(e);
    }

    /** Summarises an answer whose code alone does not give the cause. */
    private static String summary(S3Exception e) {
        if (code(e).equals("AuthorizationHeaderMalformed") || code(e).equals("PermanentRedirect")) {
            return "the bucket is in another region; set region= in the URL";
        }
        return switch (e.statusCode()) {
            case 401, 403 -> "access denied";
            case 404 -> "not found; is the endpoint an S3 server?";
            case 416 -> "the object is shorter than expected";
            case 429, 503 -> "the server is overloaded or unavailable";
            case 501 -> "the server does not support a required feature, such as conditional writes";
            default -> "the request failed";
        };
    }

    /** The server's message names the missing permission, the KMS key or the right region. */
    private static String withServerMessage(String summary, AwsServiceException e) {
        String message = e.awsErrorDetails() == null
                ? ""
                : shortened(Objects.requireNonNullElse(e.awsErrorDetails().errorMessage(), ""));
        return summary + status(e) + (message.isBlank() || message.equalsIgnoreCase(summary) ? "" : ": " + message);
    }

    private static String status(AwsServiceException e) {
        return " (" + ("HTTP " + e.statusCode() + " " + shortened(code(e))).strip() + ")";
    }

    /** Describes a failure by the first cause that has a known meaning, or else by the last one. */
    static String failure(Throwable e) {
        String detail = shortened(
                Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName()));
        return switch (e) {
            case CredentialsException _ -> Causes.message(e);
            case AwsServiceException refusal -> withServerMessage("the request was rejected", refusal);
            case NoSuchFileException _ -> "no such file: " + detail;
            case AccessDeniedException _ -> "no permission to read " + detail;
            case ConnectException _ -> "connection refused";
            case NoRouteToHostException _ -> "no route to the server";
            case UnknownHostException _ -> "unknown host " + detail;
            case SocketTimeoutException _, ApiCallTimeoutException _ -> "the server does not respond";
            case SSLException _ -> "TLS failed: " + detail;
            default -> e.getCause() == null ? detail : failure(e.getCause());
        };
    }

    private static String code(AwsServiceException e) {
        return e.awsErrorDetails() == null
                ? ""
                : Objects.requireNonNullElse(e.awsErrorDetails().errorCode(), "");
    }

    private static String shortened(String text) {
        String line = text.lines().findFirst().orElse("");
        return Words.shortened(line, MAX_DETAIL);
    }
}

package io.barnabas.net.broker.objectstore;

import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpHeaderName;
import io.barnabas.log.store.ArchivedObjectException;
import java.io.IOException;
import java.util.Objects;

/**
 * The translation of the exceptions of Azure's client into short messages for an operator. The server's own message is
 * left out, since it can have a signature.
 */
final class AzureErrors {
    static final String SERVER = "an Azure Blob Storage server";

    private static final HttpHeaderName CODE = HttpHeaderName.fromString("x-ms-error-code");

    private AzureErrors() {}

    static int status(Exception e) {
        return e instanceof HttpResponseException refusal
                ? refusal.getResponse().getStatusCode()
                : HttpRetries.NO_RESPONSE;
    }

    static String code(HttpResponseException e) {
        return Objects.requireNonNullElse(e.getResponse().getHeaders().getValue(CODE), "");
    }

    /** Whether the blob is missing. A 404 without this code is about the container, or comes from some other server. */
    static boolean isMissingBlob(HttpResponseException e) {
        return code(e).equals("BlobNotFound");
    }

    static boolean isArchivedBlob(HttpResponseException e) {
        return code(e).equals("BlobArchived") || code(e).equals("BlobBeingRehydrated");
    }

    /** A lease and an immutability policy refuse a write with the same statuses, but are failures. */
    static boolean isUnmetCondition(HttpResponseException e) {
        return code(e).equals("ConditionNotMet") || code(e).equals("BlobAlreadyExists") || isMissingBlob(e);
    }

    static ArchivedObjectException archived(AzureContainer container, String key) {
        return new ArchivedObjectException(named(container) + key + " is in the archive tier, and cannot be read until"
                + " it is rehydrated with 'az storage blob set-tier'");
    }

    static IOException explained(AzureContainer container, Exception e) {
        return new IOException(
                named(container)
                        + (e instanceof HttpResponseException refusal ? answer(refusal) : HttpErrors.failure(e)),
                e);
    }

    private static String named(AzureContainer container) {
        return "container " + container.account() + "/" + container.name() + ": ";
    }

    private static String answer(HttpResponseException e) {
        String words = switch (code(e)) {
            case "ContainerNotFound", "ContainerBeingDeleted" -> "no such container";
            case "AuthenticationFailed" ->
                "the account key is wrong, the SAS token is wrong or has expired, or this machine's clock is wrong";
            case "InvalidAuthenticationInfo" -> "the access token has expired, or is of another tenant";
            case "AuthorizationPermissionMismatch" ->
                "access denied; an identity needs the role Storage Blob Data Contributor, and a SAS token the"
                        + " permissions rcwdl";
            case "AuthorizationFailure" ->
                "access denied; check the account's network rules, and the credentials with which the node or command was started";
            case "InvalidResourceName" ->
                "the server refuses the name; an emulator's endpoint must end with the account's name";
            case "KeyBasedAuthenticationNotPermitted" -> "the account does not accept keys; use Microsoft Entra ID";
            case "Md5Mismatch" -> HttpErrors.CORRUPTED;
            default -> HttpErrors.summary(status(e), SERVER);
        };
        return words + HttpErrors.status(status(e), code(e));
    }
}

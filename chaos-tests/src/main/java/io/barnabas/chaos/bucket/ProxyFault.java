package io.barnabas.chaos.bucket;

/** The faults that the proxy causes for one request. */
public enum ProxyFault {
    UNAVAILABLE("answered with 503"),
    HANG("hung"),
    CUT_REQUEST("cut off during the request"),
    CUT_RESPONSE("cut off during the response"),
    LOST_RESPONSE("lost their response"),
    REPEAT("repeated at once"),
    LATE_REPEAT("repeated seconds later"),
    LATE_DELIVERY("delivered seconds after they failed");

    private final String words;

    ProxyFault(String words) {
        this.words = words;
    }

    /** Returns the description of the affected requests, for the report. */
    public String words() {
        return words;
    }

    /** Returns whether the fault can affect a request. */
    boolean appliesTo(HttpMessage request) {
        return switch (this) {
            case UNAVAILABLE, HANG -> true;
            case CUT_REQUEST -> request.size() > 0;
            case CUT_RESPONSE -> request.isRead();
            case LOST_RESPONSE, REPEAT, LATE_REPEAT, LATE_DELIVERY -> !request.isRead();
        };
    }
}

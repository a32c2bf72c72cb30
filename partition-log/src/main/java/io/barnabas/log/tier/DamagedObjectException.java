package io.barnabas.log.tier;

import java.io.IOException;

/** The failure of a checksum: the store answered, with other bytes than were written. */
public final class DamagedObjectException extends IOException {
    DamagedObjectException(String message) {
        super(message);
    }
}

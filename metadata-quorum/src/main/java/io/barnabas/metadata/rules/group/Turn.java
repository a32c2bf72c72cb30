package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.image.MetadataImage;

/** The context of one event: the present time and metadata image, and the step to which the event adds. */
record Turn(long nowMs, MetadataImage image, GroupStep.Builder out) {

    static Turn at(long nowMs, MetadataImage image) {
        return new Turn(nowMs, image, new GroupStep.Builder());
    }

    void write(GroupRecord record) {
        out.write(record);
    }

    void answer(long ticket, GroupResponse response) {
        out.answer(ticket, response);
    }

    void fail(long ticket, GroupError error, String message) {
        out.fail(ticket, error, message);
    }
}

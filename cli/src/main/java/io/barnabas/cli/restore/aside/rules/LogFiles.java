package io.barnabas.cli.restore.aside.rules;

import io.barnabas.net.admin.message.SetAsideMessages.Batches;

/** Access to the files of one set-aside log. */
@FunctionalInterface
public interface LogFiles {

    Batches read(String file, long position);
}

package io.barnabas.cli.aside.rules;

import io.barnabas.net.admin.message.SetAsideMessages.Answer;
import io.barnabas.net.admin.message.SetAsideMessages.Part;

/** Access to the files of one set-aside log. */
@FunctionalInterface
public interface LogFiles {

    Answer<Part> read(String file, long position);
}

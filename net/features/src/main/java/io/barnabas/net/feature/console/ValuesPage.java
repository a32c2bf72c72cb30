package io.barnabas.net.feature.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.common.config.SettingText;
import io.barnabas.net.common.text.AmountText;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.PrincipalText;
import io.barnabas.net.common.text.TimeText;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts a typed setting, quota, user or time with the readers that the commands use, so that the console needs none of its own. */
public final class ValuesPage implements Page {

    public static final String PATH = "/api/v1/values";

    @Override
    public Reply answer(PageRequest request) throws RefusedException {
        Optional<String> setting = request.query("setting");
        Optional<String> time = request.query("time");
        Optional<String> quota = request.query("quota");
        Optional<String> user = request.query("user");
        if (Stream.of(setting, time, quota, user).filter(Optional::isPresent).count() != 1) {
            throw new RefusedException(
                    400,
                    "specify what to convert: ?setting=NAME&text=VALUE, ?quota=NAME&text=VALUE, ?user=NAME or ?time=TEXT");
        }
        String text = request.query("text").orElse("");
        String value;
        try {
            if (time.isPresent()) {
                value = Long.toString(time(time.get()));
            } else if (user.isPresent()) {
                value = PrincipalText.login(user.get());
            } else if (quota.isPresent()) {
                value = AmountText.quota(quota.get(), text).toPlainString();
            } else {
                value = SettingText.stored(setting.orElseThrow(), text);
            }
        } catch (IllegalArgumentException e) {
            throw new RefusedException(400, Causes.message(e));
        }
        return Reply.json(
                JsonNodeFactory.instance.objectNode().put("value", value).toString());
    }

    /** Returns a typed time in milliseconds since 1970; an earlier time is 0, since -1 means the end of a log. */
    public static long time(String text) throws RefusedException {
        try {
            return Math.max(0, TimeText.parse(text, Instant.now()));
        } catch (DateTimeException e) {
            throw new RefusedException(400, "'" + text + "' is not a valid time: " + e.getMessage());
        }
    }
}

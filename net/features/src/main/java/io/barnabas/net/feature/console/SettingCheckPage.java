package io.barnabas.net.feature.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.config.rules.SettingLosses;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Says what a change of a topic's setting would delete or put at risk, by the rule that the commands use. It changes nothing. */
final class SettingCheckPage implements Page {

    static final String PATH = "/api/v1/setting-check";

    private final BrokerView broker;
    private final AccessControl control;

    SettingCheckPage(BrokerView broker, AccessControl control) {
        this.broker = broker;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException {
        TopicInfo topic = topic(request);
        String name = request.query("setting").orElse("");
        Setting<?> setting = TopicConfigs.all().get(name);
        if (setting == null) {
            throw new RefusedException(400, TopicConfigs.unknown(name));
        }
        // An empty value is not the default: it is a list without items.
        Optional<String> value = request.query().containsKey("value")
                ? Optional.of(request.query("value").orElse(""))
                : Optional.empty();
        Optional<String> error = value.flatMap(setting::validationError);
        if (error.isPresent()) {
            throw new RefusedException(400, error.get());
        }
        Map<String, String> changed = new HashMap<>(topic.configs());
        value.ifPresentOrElse(text -> changed.put(name, text), () -> changed.remove(name));

        Map<String, String> node = broker.nodeSettings().inForce();
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("before", setting.text(topic.configs(), node))
                .put("after", setting.text(changed, node));
        ArrayNode losses = answer.putArray("losses");
        for (SettingLosses.Loss loss :
                SettingLosses.find("topic " + topic.name(), inForce(topic.configs(), node), inForce(changed, node))) {
            ObjectNode fields = losses.addObject()
                    .put("kind", loss.kind().name().toLowerCase(Locale.ROOT))
                    .put("text", loss.text());
            loss.limit().ifPresent(limit -> fields.put("limit", limit));
        }
        return Reply.json(answer.toString());
    }

    private TopicInfo topic(PageRequest request) throws RefusedException {
        String name = request.query("topic")
                .orElseThrow(
                        () -> new RefusedException(400, "specify the change: ?topic=NAME&setting=NAME&value=VALUE"));
        if (!request.access(control).allowsTopic(Operation.DESCRIBE_CONFIGS, name)) {
            throw new RefusedException(
                    403, request.principal() + " may not describe the settings of topic '" + name + "'");
        }
        return broker.image()
                .topic(name)
                .orElseThrow(() -> new RefusedException(404, "there is no topic '" + name + "'"));
    }

    /** Returns every setting of topics with the value that holds. */
    private static Map<String, String> inForce(Map<String, String> own, Map<String, String> node) {
        Map<String, String> values = new HashMap<>();
        TopicConfigs.all().forEach((name, setting) -> values.put(name, setting.text(own, node)));
        return values;
    }
}

package io.barnabas.net.broker.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;

/** Converts messages of the Kafka protocol to and from JSON, with the field names of their definitions. */
public final class MessageJson {

    private MessageJson() {}

    /** Returns a message as JSON, with all fields of the version. */
    public static JsonNode write(ApiMessage message, short version) {
        return (JsonNode) call(
                message.getClass(),
                "write",
                MethodType.methodType(JsonNode.class, message.getClass(), short.class),
                message,
                version);
    }

    /** Returns the message that {@link #write} made the JSON of. */
    public static ApiMessage read(Class<? extends ApiMessage> message, JsonNode json, short version) {
        return (ApiMessage)
                call(message, "read", MethodType.methodType(message, JsonNode.class, short.class), json, version);
    }

    /**
     * Adds the default values of missing fields, at any depth, to a message that a person has written. In nested parts of a
     * message, a missing number whose default is 0 is not added: an offset or a partition has to be named.
     */
    public static ObjectNode complete(Class<? extends ApiMessage> message, ObjectNode json, short version) {
        fill(message, json, version);
        return json;
    }

    private static void fill(Class<?> type, ObjectNode json, short version) {
        Object blank;
        try {
            blank = type.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
        JsonNode defaults = (JsonNode)
                call(type, "write", MethodType.methodType(JsonNode.class, type, short.class), blank, version);
        defaults.properties().forEach(field -> {
            JsonNode given = json.get(field.getKey());
            if (given == null) {
                if (type != type.getNestHost()
                        && field.getValue().isNumber()
                        && field.getValue().asLong() == 0) {
                    return;
                }
                json.set(field.getKey(), field.getValue());
            } else if (given.isNumber() && field.getValue().isFloatingPointNumber()) {
                // Kafka's converter refuses 5 for 5.0, and JavaScript cannot write the latter.
                json.put(field.getKey(), given.doubleValue());
            } else if (given instanceof ObjectNode one) {
                part(type, field.getKey()).ifPresent(part -> fill(part, one, version));
            } else if (given instanceof ArrayNode many) {
                part(type, field.getKey())
                        .ifPresent(part -> many.forEach(one -> {
                            if (one instanceof ObjectNode object) {
                                fill(part, object, version);
                            }
                        }));
            }
        });
    }

    /**
     * Returns the class of a nested part of a message, or of its elements when it is a list; empty when it has no fields of
     * its own.
     */
    private static Optional<Class<?>> part(Class<?> type, String field) {
        Type part;
        try {
            part = type.getMethod(field).getGenericReturnType();
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
        // A list that is a hash collection has a class of its own.
        if (part instanceof Class<?> collection && Collection.class.isAssignableFrom(collection)) {
            part = collection.getGenericSuperclass();
        }
        if (part instanceof ParameterizedType list) {
            part = list.getActualTypeArguments()[0];
        }
        return part instanceof Class<?> found && Message.class.isAssignableFrom(found)
                ? Optional.of(found)
                : Optional.empty();
    }

    /**
     * Calls the JSON converter that Kafka's library has beside each message class; within it there is one for each nested
     * class.
     */
    private static Object call(Class<?> message, String method, MethodType type, Object argument, short version) {
        try {
            Class<?> whole = message.getNestHost();
            Class<?> converter = Class.forName(whole.getName() + "JsonConverter"
                    + (whole == message ? "" : "$" + message.getSimpleName() + "JsonConverter"));
            MethodHandle handle = MethodHandles.publicLookup().findStatic(converter, method, type);
            return handle.invoke(argument, version);
        } catch (RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}

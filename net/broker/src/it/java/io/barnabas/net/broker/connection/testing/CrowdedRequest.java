package io.barnabas.net.broker.connection.testing;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.internals.ImplicitLinkedHashCollection;

/**
 * Requests of any API as somebody makes them who wants to keep the node busy: one level of their lists has many elements,
 * the others have one. Lists that are hash tables by key are made as if their keys were well spread, since this is not
 * about reading requests; to look something up in them finds nothing.
 */
public final class CrowdedRequest {

    /** The one name that exists, of a topic and of a group. */
    public static final String NAME = "crowded";

    private static final int LETTERS = 16;
    private static final byte TOPIC = 2;
    private static final Set<String> LEFT_OUT = Set.of(
            "setTransactionalId", "setClusterId", "setGroupInstanceId", "setMemberId", "setNext", "setPrev", "setPort");

    private static final Map<Class<?>, List<Setter>> SETTERS = new ConcurrentHashMap<>();

    /** A setter and its parameter. It is called millions of times, so all reflection that can be is done once. */
    private record Setter(Method method, Type type, Class<?> raw, boolean takesList) {

        static Setter of(Method method) {
            method.setAccessible(true);
            Type type = method.getGenericParameterTypes()[0];
            return new Setter(method, type, rawOf(type), isList(type));
        }

        String name() {
            return method.getName();
        }
    }

    /** How the elements of the long list resemble each other. */
    public enum Kind {
        /** All are the same. */
        SAME,
        /** Names and numbers that differ and have one hash code. */
        COLLIDING_NAMES,
        /** Ids that differ and have one hash code. */
        COLLIDING_IDS
    }

    private final Kind kind;
    private final int level;
    private final int count;

    private CrowdedRequest(Kind kind, int level, int count) {
        this.kind = kind;
        this.level = level;
        this.count = count;
    }

    /**
     * A request.
     *
     * @param level which of the lists in lists is long, 0 for the outermost
     * @param count how long it is
     */
    public static ApiMessage of(ApiKeys key, Kind kind, int level, int count) {
        ApiMessage request = key.messageType.newRequest();
        new CrowdedRequest(kind, level, count).fill(request, Kind.SAME, 0, 0);
        return request;
    }

    /** How many levels of lists a request of that API has. */
    public static int levels(ApiKeys key) {
        return levels(key.messageType.newRequest().getClass());
    }

    /** Whether a request of that API names anything by id. */
    public static boolean hasIds(ApiKeys key) {
        return hasIds(key.messageType.newRequest().getClass());
    }

    private static boolean hasIds(Class<?> message) {
        return setters(message).stream()
                .map(Setter::type)
                .map(type -> isList(type) ? elementOf(type) : rawOf(type))
                .anyMatch(type -> type == Uuid.class || (isMessage(type) && hasIds(type)));
    }

    private static int levels(Class<?> message) {
        return setters(message).stream()
                .map(Setter::type)
                .filter(CrowdedRequest::isList)
                .mapToInt(list -> 1 + (isMessage(elementOf(list)) ? levels(elementOf(list)) : 0))
                .max()
                .orElse(0);
    }

    private static List<Setter> setters(Class<?> message) {
        return SETTERS.computeIfAbsent(
                message,
                type -> Stream.of(type.getMethods())
                        .filter(method -> method.getName().startsWith("set") && method.getParameterCount() == 1)
                        .filter(method -> !LEFT_OUT.contains(method.getName()))
                        .sorted(Comparator.comparing(Method::getName))
                        .map(Setter::of)
                        .toList());
    }

    private static boolean isList(Type type) {
        return Collection.class.isAssignableFrom(rawOf(type));
    }

    private static Class<?> rawOf(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static Class<?> elementOf(Type list) {
        Type owner = list instanceof ParameterizedType ? list : rawOf(list).getGenericSuperclass();
        return rawOf(((ParameterizedType) owner).getActualTypeArguments()[0]);
    }

    private static boolean isMessage(Class<?> type) {
        return Message.class.isAssignableFrom(type);
    }

    private void fill(Message message, Kind values, int index, int depth) {
        setters(message.getClass()).forEach(setter -> {
            if (setter.takesList()) {
                call(setter, message, list(setter.type(), depth));
            }
        });
        fillValues(message, values, index, depth);
    }

    private static void fillValues(Message message, Kind values, int index, int depth) {
        setters(message.getClass()).forEach(setter -> {
            Class<?> type = setter.raw();
            if (type == String.class || type == Uuid.class || (type == int.class && depth > 0)) {
                call(setter, message, value(type, values, index));
            } else if (type == byte[].class) {
                call(setter, message, new byte[0]);
            } else if (type == ByteBuffer.class) {
                call(setter, message, ByteBuffer.allocate(0));
            } else if (type == BaseRecords.class) {
                call(setter, message, MemoryRecords.EMPTY);
            } else if (setter.name().equals("setResourceType")) {
                call(setter, message, TOPIC);
            } else if (setter.name().equals("setAcks")) {
                call(setter, message, (short) 1);
            } else if (setter.name().equals("setValidateOnly")) {
                call(setter, message, true);
            } else if (setter.name().equals("setAllowAutoTopicCreation")) {
                call(setter, message, false);
            }
        });
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // elements are made of the type that the list declares
    private Collection<?> list(Type type, int depth) {
        Class<?> element = elementOf(type);
        boolean crowded = depth == level;
        int size = crowded ? count : 1;
        Kind values = crowded ? kind : Kind.SAME;
        boolean table = ImplicitLinkedHashCollection.class.isAssignableFrom(rawOf(type));
        Collection list = table ? (Collection) make(rawOf(type), 3 * size) : new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            if (!isMessage(element)) {
                list.add(value(element, values, i));
                continue;
            }
            Message message = (Message) make(element);
            fill(message, values, i, depth + 1);
            if (table) {
                spread(message, i);
                list.add(message);
                fillValues(message, values, i, depth + 1);
            } else {
                list.add(message);
            }
        }
        return list;
    }

    /** Gives the message a key of its own for the moment in which it is added. */
    private static void spread(Message message, int index) {
        // Keys in a row would fill slots in a row, through which the table searches one by one.
        int key = index * 0x9E37_79B1;
        setters(message.getClass()).forEach(setter -> {
            if (setter.raw() == String.class) {
                call(setter, message, "n" + key);
            } else if (setter.raw() == int.class) {
                call(setter, message, key);
            } else if (setter.raw() == Uuid.class) {
                call(setter, message, new Uuid(0, Integer.toUnsignedLong(key)));
            }
        });
    }

    private static Object value(Class<?> type, Kind kind, int index) {
        if (type == String.class) {
            return kind == Kind.COLLIDING_NAMES ? collidingName(index) : NAME;
        } else if (type == Uuid.class) {
            return kind == Kind.COLLIDING_IDS ? new Uuid(index + 2L, index + 2L) : Uuid.ZERO_UUID;
        } else if (type == Integer.class || type == int.class) {
            // The upper half of a number's bits is folded onto the lower one.
            return kind == Kind.COLLIDING_NAMES ? 2 * index * 0x10001 : 0;
        } else if (type == Long.class) {
            return kind == Kind.COLLIDING_NAMES ? (index + 1L) * 0x1_0000_0001L : 0L;
        } else if (type == Byte.class) {
            return TOPIC;
        }
        throw new IllegalArgumentException("no value for a list of " + type);
    }

    /** "Aa" and "BB" have one hash code, and so have all texts made of them. */
    private static String collidingName(int index) {
        StringBuilder name = new StringBuilder();
        for (int bit = 0; bit < LETTERS; bit++) {
            name.append((index >> bit & 1) == 0 ? "Aa" : "BB");
        }
        return name.toString();
    }

    private static Object make(Class<?> type, Object... arguments) {
        try {
            return arguments.length == 0
                    ? type.getConstructor().newInstance()
                    : type.getConstructor(int.class).newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void call(Setter setter, Message message, Object value) {
        try {
            setter.method().invoke(message, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(setter.method() + " of " + message, e);
        }
    }
}

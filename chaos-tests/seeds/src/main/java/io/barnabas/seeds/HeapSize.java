package io.barnabas.seeds;

import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Measures the heap that an object keeps alive, by following its fields. Other tests in the process do not disturb it. The layout
 * is that of a node's JVM: compressed references and compact headers.
 */
public final class HeapSize {

    private static final int HEADER = 8;
    private static final int REFERENCE = 4;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (Class<?> level = type; level != null; level = level.getSuperclass()) {
                fields.addAll(List.of(level.getDeclaredFields()));
            }
            fields.removeIf(field -> Modifier.isStatic(field.getModifiers()));
            return fields;
        }
    };

    /** Reads the private fields of the JDK's classes. It is called by reflection, since the compiler warns of it. */
    private final Object unsafe;

    private final Method offsetOf;
    private final Method objectAt;

    private HeapSize() throws ReflectiveOperationException {
        Class<?> type = Class.forName("sun.misc.Unsafe");
        Field instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        unsafe = instance.get(null);
        offsetOf = type.getMethod("objectFieldOffset", Field.class);
        objectAt = type.getMethod("getObject", Object.class, long.class);
    }

    /** Returns the bytes of all that the object reaches, except through classes, threads and weak references. */
    public static long of(Object root) {
        try {
            return new HeapSize().walk(root);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the heap cannot be measured", e);
        }
    }

    private long walk(Object root) throws ReflectiveOperationException {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> open = new ArrayDeque<>(List.of(root));
        long bytes = 0;
        while (!open.isEmpty()) {
            Object object = open.pop();
            boolean isShared = object instanceof Class
                    || object instanceof ClassLoader
                    || object instanceof Thread
                    || object instanceof ThreadGroup;
            if (!isShared && seen.add(object)) {
                bytes += (visit(object, open) + 7) / 8 * 8;
            }
        }
        return bytes;
    }

    /** Returns the object's own size, and adds the objects that it refers to. */
    private long visit(Object object, Deque<Object> open) throws ReflectiveOperationException {
        Class<?> type = object.getClass();
        if (type.isArray()) {
            if (object instanceof Object[] elements) {
                for (Object element : elements) {
                    add(element, open);
                }
            }
            return HEADER + Integer.BYTES + Array.getLength(object) * sizeOf(type.getComponentType());
        }
        long bytes = HEADER;
        for (Field field : FIELDS.get(type)) {
            bytes += sizeOf(field.getType());
            if (field.getType().isPrimitive() || field.getDeclaringClass() == Reference.class) {
                continue;
            }
            if (field.trySetAccessible()) {
                add(field.get(object), open);
            } else if (!type.isHidden() && !type.isRecord()) {
                add(objectAt.invoke(unsafe, object, offsetOf.invoke(unsafe, field)), open);
            }
        }
        return bytes;
    }

    private static void add(Object referred, Deque<Object> open) {
        if (referred != null) {
            open.push(referred);
        }
    }

    private static long sizeOf(Class<?> type) {
        return switch (type.getName()) {
            case "long", "double" -> 8;
            case "int", "float" -> 4;
            case "short", "char" -> 2;
            case "byte", "boolean" -> 1;
            default -> REFERENCE;
        };
    }
}

package dev.assay.simulator.service;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Plain data as JSON text. Everything but a string or null is an array that starts with its type, so sealed interfaces,
 * records as keys and the order of maps survive. Reading loads the named classes, so the text must be trusted.
 */
final class PlainJson {
    private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

    private PlainJson() {}

    static String write(Object value) {
        return UNPAIRED_SURROGATE
                .matcher(encode(value).toString())
                .replaceAll(half -> "\\\\u%04x".formatted((int) half.group().charAt(0)));
    }

    static Object read(String json) {
        return decode(JsonParser.parseString(json));
    }

    private static JsonElement encode(Object value) {
        return switch (value) {
            case null -> JsonNull.INSTANCE;
            case String text -> new JsonPrimitive(text);
            case byte[] bytes -> tagged("bytes", List.of(Base64.getEncoder().encodeToString(bytes)));
            case Optional<?> optional -> tagged("Optional", optional.stream().toList());
            case List<?> list -> tagged("List", list);
            case Set<?> set -> tagged("Set", set);
            case Map<?, ?> map ->
                tagged(
                        "Map",
                        map.entrySet().stream()
                                .map(entry -> Arrays.asList(entry.getKey(), entry.getValue()))
                                .toList());
            case Enum<?> constant -> tagged(constant.getDeclaringClass().getName(), List.of(constant.name()));
            case Record row -> tagged(row.getClass().getName(), components(row));
            default -> tagged(value.getClass().getSimpleName(), List.of(value.toString()));
        };
    }

    private static JsonArray tagged(String tag, Collection<?> parts) {
        JsonArray array = new JsonArray();
        array.add(tag);
        parts.forEach(part -> array.add(encode(part)));
        return array;
    }

    private static List<Object> components(Record row) {
        List<Object> values = new ArrayList<>();
        try {
            for (RecordComponent component : row.getClass().getRecordComponents()) {
                component.getAccessor().setAccessible(true);
                values.add(component.getAccessor().invoke(row));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(row.getClass().getName() + " cannot be read", e);
        }
        return values;
    }

    private static Object decode(JsonElement json) {
        if (!json.isJsonArray()) {
            return json.isJsonNull() ? null : json.getAsString();
        }
        String tag = json.getAsJsonArray().get(0).getAsString();
        List<Object> parts = json.getAsJsonArray().asList().stream()
                .skip(1)
                .map(PlainJson::decode)
                .toList();
        String text = parts.size() == 1 && parts.getFirst() instanceof String only ? only : "";
        return switch (tag) {
            case "Boolean" -> Boolean.valueOf(text);
            case "Character" -> text.charAt(0);
            case "Byte" -> Byte.valueOf(text);
            case "Short" -> Short.valueOf(text);
            case "Integer" -> Integer.valueOf(text);
            case "Long" -> Long.valueOf(text);
            case "Float" -> Float.valueOf(text);
            case "Double" -> Double.valueOf(text);
            case "LocalDate" -> LocalDate.parse(text);
            case "bytes" -> Base64.getDecoder().decode(text);
            case "Optional" -> parts.stream().findFirst();
            case "List" -> parts;
            case "Set" -> Collections.unmodifiableSet(new LinkedHashSet<>(parts));
            case "Map" -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                parts.forEach(pair -> map.put(((List<?>) pair).getFirst(), ((List<?>) pair).getLast()));
                yield Collections.unmodifiableMap(map);
            }
            default -> instance(tag, parts);
        };
    }

    private static Object instance(String className, List<Object> parts) {
        try {
            Class<?> type = Class.forName(className);
            if (type.isEnum()) {
                return Arrays.stream(type.getEnumConstants())
                        .filter(constant -> ((Enum<?>) constant).name().equals(parts.getFirst()))
                        .findFirst()
                        .orElseThrow();
            }
            Constructor<?> constructor = type.getDeclaredConstructor(Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(parts.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(className + " is not plain data", e);
        }
    }
}

package io.paddock.ratis.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The changes that this build makes to Ratis, from a text file with one directive per line:
 *
 * <pre>
 * root CLASS             keep this class and all that it refers to
 * copy FILE CLASS TO     copy a file from the jar with this class
 * omit PREFIX            leave out classes whose names begin so
 * replace CLASS SHA256   leave the class out: our sources have one of the same name
 * open CLASS SHA256      make all members of the class public; final fields stay final
 *   field NAME CLASS     add a final field, which the constructors set to new CLASS()
 *   wrap METHOD CLASS    have callers of the method call the static method of the same name in CLASS, with the receiver first;
 *                        the original stays, as METHOD$ratis. METHOD may go on with its descriptor, to choose among several
 *   call FROM TO         in this class, call the static method TO in place of FROM; both are written as CLASS.METHOD
 * check CLASS SHA256     change nothing: a change of another class relies on what this one does
 * call FROM TO           the same in all classes
 * </pre>
 *
 * <p>The lines that are set in belong to the class above them.
 *
 * <p>Classes are written without the package of Ratis, or ours, except in FROM, which may be a method of any library. A class that is replaced, opened or checked names the SHA-256 of the original.
 */
record Changes(
        List<String> roots,
        List<CopiedFile> files,
        List<String> omitted,
        Map<String, String> replaced,
        Map<String, String> opened,
        Map<String, String> checked,
        Map<String, Map<String, String>> fields,
        Map<String, Map<String, String>> wrapped,
        Map<String, Map<String, String>> calls) {

    /** A file that is copied as it is from the jar that has a class. */
    record CopiedFile(String name, String neighbour, String target) {}

    /** In the place of a class's name: in all of them. */
    private static final String EVERYWHERE = "";

    static Changes read(Path file) throws IOException {
        Changes changes = new Changes(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>());
        String last = "";
        int number = 0;
        for (String line : Files.readAllLines(file)) {
            number++;
            String text = line.replaceFirst("#.*", "").strip();
            if (text.isEmpty()) {
                continue;
            }
            String[] words = text.split("\\s+", -1);
            boolean isSetIn = Character.isWhitespace(line.charAt(0));
            if (!(isSetIn ? changes.addTo(last, words) : changes.add(words))) {
                throw new IOException(file + ", line " + number + ": unknown directive: " + text);
            }
            last = isSetIn ? last : words[1];
        }
        return changes;
    }

    private boolean add(String[] words) {
        switch (words[0] + ' ' + (words.length - 1)) {
            case "root 1" -> roots.add(upstream(words[1]));
            case "copy 3" -> files.add(new CopiedFile(words[1], upstream(words[2]), words[3]));
            case "omit 1" -> omitted.add(upstream(words[1]));
            case "replace 2" -> replaced.put(upstream(words[1]), words[2]);
            case "open 2" -> opened.put(upstream(words[1]), words[2]);
            case "check 2" -> checked.put(upstream(words[1]), words[2]);
            case "call 2" -> put(calls, EVERYWHERE, words[1].replace('.', '/'), ours(words[2]));
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean addTo(String opened, String[] words) {
        String name = upstream(opened);
        if (!this.opened.containsKey(name) || words.length != 3) {
            return false;
        }
        switch (words[0]) {
            case "field" -> put(fields, name, words[1], ours(words[2]));
            case "wrap" -> put(wrapped, name, words[1], ours(words[2]));
            case "call" -> put(calls, name, words[1].replace('.', '/'), ours(words[2]));
            default -> {
                return false;
            }
        }
        return true;
    }

    private static void put(Map<String, Map<String, String>> all, String name, String from, String to) {
        all.computeIfAbsent(name, missing -> new LinkedHashMap<>()).put(from, to);
    }

    /** A class of Ratis, as class files name it. */
    private static String upstream(String name) {
        return RelocatedNames.UPSTREAM + name.replace('.', '/');
    }

    /** A class of ours, or a method with its class. */
    private static String ours(String name) {
        return RelocatedNames.OURS + name.replace('.', '/');
    }

    /** The class with the static method that replaces a method, or null. */
    String wrapperOf(String name, String method, String descriptor) {
        Map<String, String> methods = wrapped.getOrDefault(name, Map.of());
        return methods.getOrDefault(method + descriptor, methods.get(method));
    }

    /** The fields that are added to a class, with their types. */
    Map<String, String> fieldsOf(String name) {
        return fields.getOrDefault(name, Map.of());
    }

    /** The calls that are redirected in a class. */
    Map<String, String> callsOf(String name) {
        Map<String, String> all = new LinkedHashMap<>(calls.getOrDefault(EVERYWHERE, Map.of()));
        all.putAll(calls.getOrDefault(name, Map.of()));
        return all;
    }

    /** The methods to wrap, and the calls to replace, in this class alone. */
    Set<String> methodsOf(String name) {
        Set<String> all = new TreeSet<>(wrapped.getOrDefault(name, Map.of()).keySet());
        all.addAll(calls.getOrDefault(name, Map.of()).keySet());
        return all;
    }

    boolean isLeftOut(String name) {
        return replaced.containsKey(outermost(name)) || omitted.stream().anyMatch(name::startsWith);
    }

    private static String outermost(String name) {
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }
}

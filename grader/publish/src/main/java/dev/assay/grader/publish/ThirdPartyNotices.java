package dev.assay.grader.publish;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.JarHashes;
import dev.assay.grader.input.io.Resources;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Says whose work a bundle has in it besides ours, and under which licences. It is made from the jars that are really
 * there, whose own licence files are repeated, and {@code licences.properties} supplies what a jar lacks.
 */
public final class ThirdPartyNotices {
    private static final Pattern JAR = Pattern.compile("(?:.*/)?((?:org\\.jacoco\\.|javax\\.|jakarta\\.)?[A-Za-z0-9][A-Za-z0-9_-]*?)-([0-9][^/]*)\\.jar");
    private static final Pattern LICENCE_FILE =
            Pattern.compile("(?!.*\\.class$)((.*/)?((LICENSE|NOTICE)[^/]*|licenses/[^/]*)|.*\\.license)", Pattern.CASE_INSENSITIVE);
    private static final Pattern COPYRIGHT = Pattern.compile("Copyright (\\([cC]\\)|\\d{4})");

    /** A phrase from the terms of each licence, which a mere reference to the licence lacks. */
    private static final Map<String, String> TERMS = Map.of(
            "0BSD", "Permission to use, copy, modify",
            "Apache-2.0", "Grant of Copyright License",
            "BSD-2-Clause", "Redistribution and use in source and binary forms",
            "BSD-3-Clause", "Redistribution and use in source and binary forms",
            "EPL-1.0", "THE ACCOMPANYING PROGRAM IS PROVIDED",
            "EPL-2.0", "THE ACCOMPANYING PROGRAM IS PROVIDED",
            "MIT", "Permission is hereby granted");

    private static final String OURS = "assay-";

    /** The licence files in each jar. Finding them unpacks the whole jar, and every package has the same ones. */
    private static final Map<String, List<String>> TEXTS_BY_HASH = new ConcurrentHashMap<>();

    /** The name of the notice beside a lab's copy of Checkstyle. */
    static final String CHECKSTYLE = "checkstyle-NOTICE.txt";

    private ThirdPartyNotices() {}

    static String ofCheckstyle(String version) {
        return Resources.text(ThirdPartyNotices.class, CHECKSTYLE).replace("@version@", version) + "\n" + Resources.text(ThirdPartyNotices.class, "licences/LGPL-2.1.txt");
    }

    /**
     * Adds the notices for all jars that are in the bundle by now.
     *
     * @param path where they go
     * @throws IllegalStateException if a library's licence, its text or its copyright notice is missing
     * @throws IOException if a jar cannot be read
     */
    public static void addTo(Bundle bundle, String path) throws IOException {
        Properties licences = licences();
        List<String> libraries = new ArrayList<>();
        Map<String, List<String>> texts = new LinkedHashMap<>();
        for (var item : bundle.items().entrySet()) {
            Matcher jar = JAR.matcher(item.getKey());
            if (jar.matches() && !jar.group(1).startsWith(OURS)) {
                String library = jar.group(1) + " " + jar.group(2);
                String licence = licences.getProperty(jar.group(1));
                if (licence == null) {
                    throw new IllegalStateException(
                            "the licence of %s is not recorded; copy it from its pom to licences.properties in "
                                    .formatted(library) + "grader/publish");
                }
                libraries.add("%s: %s".formatted(library, licence));
                for (String text : noticesOf(jar.group(1), item.getValue().bytes(), licences)) {
                    texts.computeIfAbsent(text, unused -> new ArrayList<>()).add(library);
                }
            }
        }
        StringBuilder notices =
                new StringBuilder("Assay is under the Apache License 2.0 (Apache-2.0). It includes:\n\n");
        libraries.stream().distinct().forEach(library -> notices.append("- ").append(library).append('\n'));
        texts.forEach((text, of) -> notices.append("\n%s\nFrom %s:\n\n%s\n".formatted(
                "-".repeat(80), String.join(", ", of.stream().distinct().toList()), text)));
        bundle.add(path, notices.toString());
    }

    private static List<String> noticesOf(String name, byte[] jar, Properties licences) throws IOException {
        String hash = JarHashes.hex(jar);
        if (!TEXTS_BY_HASH.containsKey(hash)) {
            TEXTS_BY_HASH.put(hash, textsIn(jar));
        }
        List<String> texts = new ArrayList<>(TEXTS_BY_HASH.get(hash));
        if (licences.containsKey(name + ".texts")) {
            for (String file : licences.getProperty(name + ".texts").split(" ", -1)) {
                texts.add(Resources.text(ThirdPartyNotices.class, "licences/" + file + ".txt").strip());
            }
        }
        String terms = TERMS.get(licences.getProperty(name));
        if (terms == null) {
            throw new IllegalStateException("%s has a new kind of licence; add it to ThirdPartyNotices.TERMS".formatted(name));
        }
        String missing = "the %s of %s is missing; add %2$s.%s to licences.properties in grader/publish";
        if (texts.stream().noneMatch(text -> text.replaceAll("\\s+", " ").contains(terms))) {
            throw new IllegalStateException(missing.formatted("licence text", name, "texts"));
        }
        if (licences.containsKey(name + ".copyright")) {
            texts.addFirst(licences.getProperty(name + ".copyright"));
        } else if (texts.stream().noneMatch(COPYRIGHT.asPredicate())) {
            throw new IllegalStateException(missing.formatted("copyright notice", name, "copyright"));
        }
        return texts;
    }

    private static Properties licences() throws IOException {
        Properties licences = new Properties();
        try (InputStream in = ThirdPartyNotices.class.getResourceAsStream("licences.properties")) {
            licences.load(in);
        }
        return licences;
    }

    private static List<String> textsIn(byte[] jar) throws IOException {
        List<String> texts = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory() && LICENCE_FILE.matcher(entry.getName()).matches()) {
                    String text = new String(zip.readAllBytes(), StandardCharsets.UTF_8);
                    texts.add(text.replace("\r\n", "\n").strip());
                }
            }
        }
        return texts;
    }
}

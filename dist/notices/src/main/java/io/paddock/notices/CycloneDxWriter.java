package io.paddock.notices;

import io.paddock.notices.Catalog.Part;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Writes a bill of materials in CycloneDX 1.6. It has no time and no serial number, so builds are reproducible. */
final class CycloneDxWriter {
    /** The schema accepts only SPDX's ids as ids. Other licences are written as names. */
    private static final Set<String> SPDX_IDS =
            Set.of(PomLicences.APACHE, "BSD-2-Clause", "BSD-3-Clause", "ISC", "MIT", "Zlib", "bzip2-1.0.6");

    private final JsonGenerator json;

    private CycloneDxWriter(JsonGenerator json) {
        this.json = json;
    }

    static void write(Path file, Contents contents) {
        ObjectWriteContext indented = new ObjectWriteContext.Base() {
            @Override
            public PrettyPrinter getPrettyPrinter() {
                return new DefaultPrettyPrinter();
            }
        };
        try (JsonGenerator json = new JsonFactory().createGenerator(indented, file, JsonEncoding.UTF8)) {
            new CycloneDxWriter(json).document(contents);
        }
    }

    private void document(Contents contents) {
        json.writeStartObject();
        json.writeStringProperty("bomFormat", "CycloneDX");
        json.writeStringProperty("specVersion", "1.6");
        json.writeNumberProperty("version", 1);
        json.writeObjectPropertyStart("metadata");
        json.writeObjectPropertyStart("component");
        json.writeStringProperty("type", "application");
        json.writeStringProperty("name", contents.product());
        json.writeStringProperty("version", contents.version());
        json.writeEndObject();
        json.writeEndObject();
        json.writeArrayPropertyStart("components");
        for (Library library : contents.libraries()) {
            library(library);
        }
        if (contents.runtime().isPresent()) {
            runtime(contents.runtime().get());
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void library(Library library) {
        Artifact artifact = library.artifact();
        startComponent(artifact.name(), artifact.packageUrl(), library.licences());
        json.writeStringProperty("bom-ref", artifact.packageUrl());
        json.writeStringProperty("group", artifact.group());
        json.writeStringProperty("version", artifact.version());
        json.writeArrayPropertyStart("hashes");
        json.writeStartObject();
        json.writeStringProperty("alg", "SHA-256");
        json.writeStringProperty("content", library.sha256());
        json.writeEndObject();
        json.writeEndArray();
        if (!library.parts().isEmpty()) {
            json.writeArrayPropertyStart("components");
            for (Part part : library.parts()) {
                part(part);
            }
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    private void runtime(JavaRuntime runtime) {
        startComponent("openjdk", runtime.packageUrl(), List.of(JavaRuntime.LICENCE));
        json.writeStringProperty("version", runtime.version());
        json.writeStringProperty("publisher", runtime.vendor());
        json.writeObjectPropertyStart("pedigree");
        json.writeStringProperty("notes", JavaRuntime.CHANGE);
        json.writeEndObject();
        json.writeEndObject();
    }

    private void part(Part part) {
        startComponent(part.name(), part.packageUrl(), List.of(part.licence()));
        if (part.version().isPresent()) {
            json.writeStringProperty("version", part.version().get());
        }
        if (!part.change().isEmpty()) {
            json.writeObjectPropertyStart("pedigree");
            json.writeStringProperty("notes", part.change());
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    private void startComponent(String name, String packageUrl, List<String> licences) {
        json.writeStartObject();
        json.writeStringProperty("type", "library");
        json.writeStringProperty("name", name);
        json.writeStringProperty("purl", packageUrl);
        if (licences.isEmpty()) {
            return;
        }
        json.writeArrayPropertyStart("licenses");
        for (String licence : licences) {
            json.writeStartObject();
            json.writeObjectPropertyStart("license");
            json.writeStringProperty(SPDX_IDS.contains(licence) ? "id" : "name", licence);
            json.writeEndObject();
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}

package io.paddock.cluster.past;

import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.SavedZnode;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;

/** Makes a valid backup that no server of a test would write. */
public final class EditedBackup {

    private EditedBackup() {}

    /** Returns a copy next to the original, with changes to the text of its {@link BackupDescription} and to its znodes. */
    public static Path of(Path original, UnaryOperator<String> description, UnaryOperator<SavedZnode> znodes)
            throws IOException {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        try (InputStream in = Files.newInputStream(original);
                BackupReader reader = new BackupReader(in, ReadingRules.ANY_SIZE)) {
            reader.read(znode -> BackupWriter.encode(znodes.apply(znode), new DataOutputStream(part)));
        }
        Path copy = original.resolveSibling(original.getFileName() + ".edited");
        BackupWriter writer = new BackupWriter(Files.newOutputStream(copy), description.apply(descriptionOf(original)));
        writer.add(part.toByteArray());
        writer.finish();
        return copy;
    }

    private static String descriptionOf(Path backup) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(backup))) {
            String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            return text.substring(text.indexOf('\n') + 1, text.indexOf("\n\n") + 1);
        }
    }
}

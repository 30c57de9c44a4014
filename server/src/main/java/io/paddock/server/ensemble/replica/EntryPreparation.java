package io.paddock.server.ensemble.replica;

import io.paddock.command.Batch;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.command.EntryCodec;
import io.paddock.machine.CoordinationMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The steps between the bytes of an entry and its decision. A server and a replay share them, to reach the same state. */
interface EntryPreparation {

    /** Returns the current machine, which {@link #restore} may replace. */
    CoordinationMachine machine();

    /** Begins an entry, and returns whether the operator has chosen to skip it. */
    boolean begin(Entry entry, byte[] bytes, long index);

    /** Called before a control record takes effect. */
    void beforeControl(long index);

    /** Replaces the state by the uploaded backup, if that is valid. */
    void restore(ControlRecord.Restore restore, Entry entry) throws IOException;

    /** Restores the backups that an entry asks for, and returns the entry that {@link #machine} must decide. */
    default Entry prepare(byte[] bytes, long index) throws IOException {
        Entry entry = EntryCodec.decodeEntry(ByteBuffer.wrap(bytes));
        boolean isSkipped = begin(entry, bytes, index);
        for (Batch batch : entry.batches()) {
            if (ControlCodec.isControl(batch) && machine().isNext(batch)) {
                beforeControl(index);
            }
            Optional<ControlRecord.Restore> restore = machine().restoreBefore(batch);
            if (!isSkipped && restore.isPresent()) {
                restore(restore.get(), entry);
            }
        }
        return isSkipped ? FatalEntries.withoutEffects(entry) : entry;
    }
}

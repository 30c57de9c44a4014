package io.paddock.server.admin.tenants;

import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.admin.status.Inquiries;
import io.paddock.server.ensemble.protocol.DescribeRulesFile;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.FileRules;
import io.paddock.server.security.rules.RuleBook;
import io.paddock.server.security.rules.RuleRecords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the rules of this server's file once a majority of the voters has the same ones. So a missing or outdated file on
 * one server changes nothing. Every server with such a file tries, and the first write wins. Thread-safe.
 *
 * @param requestBytesMax the value of {@code jute.maxbuffer}, which a znode must not exceed in a backup
 */
record FileAgreement(RuleStore store, AccessControl control, LongSupplier zxid, AuditLog audit, int requestBytesMax) {
    private static final Logger LOG = LoggerFactory.getLogger(FileAgreement.class);
    private static final List<Identity> AUTHOR = List.of(new Identity("local", "rules-file"));
    private static final int PART_BYTES = 64 << 10;

    /** Returns whether this server's file differs from the stored one. Does not block. */
    boolean isDue() {
        return control.current().isShared()
                && control.own().isPresent()
                && !control.own()
                        .map(FileRules::checksum)
                        .equals(control.stored().file().map(FileRules::checksum));
    }

    void run(Inquiries inquiries) {
        // Before the questions, so that the write fails if a newer file is stored after their answers.
        RuleStore.Loaded before = store.loaded();
        FileRules own = control.own().orElseThrow();
        if (before.book().file().map(FileRules::checksum).equals(Optional.of(own.checksum()))
                || !hasMajority(own, inquiries)) {
            return;
        }
        // Until the ensemble has stored anything, the file has been in force already.
        FileRules dated = before.book().equals(RuleBook.EMPTY)
                ? own
                : own.after(before.book().file().orElse(FileRules.NONE), zxid.getAsLong());
        try {
            write(dated, before);
            audit.rulesStored(own.all().size(), own.mode().word());
        } catch (RefusedChangeException refused) {
            // The next run tries again, and health reports a file that stays unused.
            LOG.debug("the access rules of the file were not stored: {}", refused.getMessage());
        }
    }

    private static boolean hasMajority(FileRules own, Inquiries inquiries) {
        List<Integer> voters = inquiries.voters();
        SortedMap<Integer, Optional<OptionalLong>> answers = inquiries.askAll(new DescribeRulesFile());
        Optional<OptionalLong> same = Optional.of(OptionalLong.of(own.checksum()));
        long agreeing =
                voters.stream().filter(voter -> same.equals(answers.get(voter))).count();
        // A standalone server has no members.
        return voters.isEmpty() || 2 * agreeing > voters.size();
    }

    /** The last transaction switches to all parts at once. */
    private void write(FileRules file, RuleStore.Loaded before) throws RefusedChangeException {
        byte[] text = RuleRecords.encode(file);
        int partBytes = Math.min(PART_BYTES, requestBytesMax / 2);
        String prefix =
                RuleRecords.PART + Long.toHexString(ThreadLocalRandom.current().nextLong()) + "-";
        List<String> names = new ArrayList<>();
        List<Command> last = new ArrayList<>();
        try {
            for (int begin = 0; begin < text.length; begin += partBytes) {
                names.add(prefix + names.size());
                int end = Math.min(text.length, begin + partBytes);
                Command part = RuleStore.put(names.getLast(), Arrays.copyOfRange(text, begin, end), false);
                if (end < text.length) {
                    store.write(List.of(part), AUTHOR);
                } else {
                    last.add(part);
                }
            }
            last.add(RuleStore.put(RuleRecords.FILE, RuleRecords.encodeIndex(file, names), before.fileVersion()));
            before.parts().forEach(name -> last.add(RuleStore.removal(name)));
            store.write(last, AUTHOR);
        } catch (RefusedChangeException refused) {
            if (names.size() > 1 && refused.error() == ErrorCode.BAD_VERSION) {
                store.write(names.stream().map(RuleStore::removal).toList(), AUTHOR);
            }
            throw refused;
        }
    }
}

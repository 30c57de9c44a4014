package io.paddock.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PastFormatsTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-03-01T10:00:00+02:00");

    @ParameterizedTest
    @CsvSource({
        "15m, 900s",
        "999999d, 86399913600s",
        "0x1A, 0x1a",
        "09:30, 2026-03-01T07:30:00Z",
        "23:30:15, 2026-02-28T21:30:15Z",
        "2026-01-02 03:04, 2026-01-02T01:04:00Z",
        "2026-01-02T03:04:05.678-01:00, 2026-01-02T04:04:05.678Z"
    })
    void aMomentReachesTheServerInASpellingWithoutAZone(String typed, String sent) {
        Moment moment = Moment.parse(typed, NOW).orElseThrow();

        assertThat(moment).hasToString(sent);
        assertThat(Moment.parse(sent, NOW.withZoneSameInstant(ZoneOffset.UTC))).contains(moment);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "log",
                "log,15",
                "log,-1h",
                "all,1h",
                "log,0xffffffffffffffff",
                "log,25:00",
                "log,+999999999-01-01T00:00Z",
                "log,1h,0s,20001",
                "log,1h,0s,1,erase,,",
                "log,1h,0s,1,,6,",
                "log,1h,0s,1,delete",
                "log,1h/"
            })
    void aMalformedQueryIsRejected(String text) {
        assertThat(PastQuery.parse(text, NOW.toInstant())).isEmpty();
    }

    @Test
    void aFilterReachesTheServerAndAQueryWithoutOneKeepsItsSpelling() {
        Moment at = Moment.ofZxid(1);
        Moment until = Moment.ofZxid(2);
        ChangeFilter filter = new ChangeFilter(List.of("set", "delete:closed"), "CN=é,O=a", "/db");
        PastQuery filtered = new PastQuery(PastQuery.Kind.LOG, "/a,b", at, until, 5, filter);

        assertThat(PastQuery.parse(filtered.text(), NOW.toInstant())).contains(filtered);
        assertThat(new PastQuery(PastQuery.Kind.LOG, "/a", at, until, 5).text()).isEqualTo("log,0x1,0x2,5/a");
    }

    @Test
    void recordsKeepTheirBytes() throws IOException {
        List<PastRecord> records = List.of(
                new PastRecord.Listed("/"),
                new PastRecord.Sequence("/", 7),
                new PastRecord.Changed("/", 1, 2, "set", 3, "u", ""),
                new PastRecord.Found(
                        new SavedZnode("/", null, new SavedStat(0, 0, 0, 0, 0, 0, 0, 0, 0), List.of()), 5));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        List<PastRecord> decoded = new ArrayList<>();

        for (PastRecord record : records) {
            PastCodec.write(record, new DataOutputStream(bytes));
        }
        PastCodec.read(bytes.toByteArray(), decoded::add);

        assertThat(HexFormat.of().formatHex(bytes.toByteArray()))
                .isEqualTo("70000000012f" + "73000000012f00000007"
                        + "63000000012f00000000000000010000000000000002000000037365740000000000000003000000017500000000"
                        + "7a000000012fffffffff" + "00".repeat(64) + "00000005");
        assertThat(decoded).isEqualTo(records);
    }

    @Test
    void aUserNameCannotForgeAColumnOrALine() {
        String line = new PastRecord.Changed("/a", 0, 1, "set", 2, "x 10.0.0.1\n", "::1").line(ZoneOffset.UTC);

        assertThat(line.replaceAll(" +", " ")).isEqualTo("1970-01-01T00:00:00.000Z 0x1 set 0x2 x_10.0.0.1_ ::1 /a");
    }
}

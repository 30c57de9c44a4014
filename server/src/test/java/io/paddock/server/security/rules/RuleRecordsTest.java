package io.paddock.server.security.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Stores and backups have these texts, so none may change. */
final class RuleRecordsTest {
    private static final Identity SHOP = new Identity("digest", "shop");
    private static final Tenant TENANT = new Tenant(
            "shop",
            SHOP,
            "/t/é shop",
            new Tenant.Passwords(List.of("shop:NEW="), List.of("shop:OLD=")),
            new Tenant.Limits(10, 2000, -1),
            List.of(
                    new Rule(0, SHOP, "/t/é shop", Permission.ALL, 17),
                    new Rule(0, SHOP, "/c/shop*", Permission.READ, 18)));
    private static final String TENANT_TEXT = """
            scheme=digest
            id=shop
            root=/t/é shop
            nodes=10
            bytes=2000
            rate=-1
            password=shop:NEW=
            old-password=shop:OLD=
            rule=0\t17\tcdrwa\t/t/é shop\tdigest:shop
            rule=0\t18\tr\t/c/shop*\tdigest:shop
            """;
    private static final FileRules FILE =
            new FileRules(List.of(new Rule(3, new Identity("x509", "CN=a b,O=c"), "/a", Permission.READ, 5)), true);
    private static final String FILE_TEXT = "rule=3\t5\tr\t/a\tx509:CN=a b,O=c\n";
    private static final String INDEX_TEXT = "mode=trial\npart=file-1-0\npart=file-1-1\n";

    private static RuleBook read(Map<String, String> texts) {
        RuleRecords records = new RuleRecords();
        texts.forEach((name, text) -> records.take(name, Optional.of(text.getBytes(UTF_8))));
        return records.book();
    }

    @Test
    void recordsAreWrittenAsTheGoldenTexts() {
        assertThat(Stream.of(
                                RuleRecords.encode(TENANT),
                                RuleRecords.encode(FILE),
                                RuleRecords.encodeIndex(FILE, List.of("file-1-0", "file-1-1")),
                                RuleRecords.encode(RuleMode.OFF))
                        .map(bytes -> new String(bytes, UTF_8)))
                .containsExactly(TENANT_TEXT, FILE_TEXT, INDEX_TEXT, "mode=off\n");
    }

    @Test
    void theGoldenTextsAreReadWithoutAPartThatWasLeftBehind() {
        RuleBook book = read(Map.of(
                "tenant-shop",
                TENANT_TEXT,
                "mode",
                "mode=off\n",
                "file",
                INDEX_TEXT,
                "file-1-0",
                FILE_TEXT.substring(0, 9),
                "file-1-1",
                FILE_TEXT.substring(9),
                "file-2-0",
                "rule=1\t0\tr\t/\tworld:anyone\n"));

        assertThat(book)
                .isEqualTo(new RuleBook(
                        Optional.of(RuleMode.OFF), Optional.of(FILE), new TreeMap<>(Map.of("shop", TENANT))));
    }

    @Test
    void recordsThatCannotBeReadEnforceAndGrantNothing() {
        RuleBook book = read(Map.of(
                "tenant-", "",
                "tenant-a", "scheme=x509\nroot=a\nrate=99999999999\nrule=0\t0\tr\t/a\tx509:CN=a",
                "mode", "open",
                "file", "part=file-1\npart=file-missing",
                "file-1", "rule=1\t0\tr\t/a/\tsasl:a\nrule=1\t0\tr\t/a\tip:host\nrule=1\t0\tr\t/a"));

        assertThat(book.effectiveMode()).isEqualTo(RuleMode.ENFORCE);
        assertThat(new AccessRules(book).all()).isEmpty();
    }
}

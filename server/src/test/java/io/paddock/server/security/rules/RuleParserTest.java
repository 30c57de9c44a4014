package io.paddock.server.security.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.server.config.SavedText;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RuleParserTest {
    private static final RuleParser PARSER = new RuleParser(DigestIds.DEFAULT_ALGORITHM, false);
    private static final String SHOP = DigestIds.idOf("shop:secret", DigestIds.DEFAULT_ALGORITHM);
    private static final String FILE = "# tenants\n\ndigest:" + SHOP + " /café#1 cdrwa # the shop\n"
            + "\"x509:cn=Ann Lee, o=Example\"\t\"/a \"\"b\"\"\"  R\n  ip:10.0.0.0/8\u00a0/ rw \nworld:anyone /public r";
    private static final List<Rule> RULES = List.of(
            new Rule(3, new Identity("digest", SHOP), "/café#1", Permission.ALL),
            new Rule(4, new Identity("x509", "CN=Ann Lee,O=Example"), "/a \"b\"", Permission.READ),
            new Rule(5, new Identity("ip", "10.0.0.0/8"), "/", Permission.READ | Permission.WRITE),
            new Rule(6, new Identity("world", "anyone"), "/public", Permission.READ));

    private static FileRules parse(String text) throws InvalidRulesException {
        return PARSER.parse(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "windows-1252"})
    void aFileIsReadHoweverItWasSaved(String encoding) throws InvalidRulesException {
        String mark = encoding.startsWith("UTF") ? "\ufeff" : "";
        for (String lineEnd : List.of("\n", "\r\n", "\r")) {
            String needed = encoding.startsWith("UTF-16") ? mark : "";
            for (String text : List.of(FILE, FILE + "\n", mark + FILE, FILE + "\n\u001a")) {
                FileRules read =
                        PARSER.parse((needed + text).replace("\n", lineEnd).getBytes(Charset.forName(encoding)));

                assertThat(read.all()).isEqualTo(RULES);
                assertThat(read.isTrial()).isFalse();
            }
        }
    }

    @Test
    void everyMixtureOfSavingsHasTheSameRules() throws InvalidRulesException {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        for (int i = 0; i < 200; i++) {
            assertThat(PARSER.parse(SavedText.random(FILE, random)).all())
                    .as("seed %d", seed)
                    .isEqualTo(RULES);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            digest:shop:secret /shop r       | digest:USER:HASH
            digest:shop /shop r              | digest:USER:HASH
            shop /shop r                     | begins with digest:
            world:secret /shop r             | world:anyone
            ip:10.0.0.0/33 /shop r           | ip:10.0.0.7
            x509:secret /shop r              | x509:CN=NAME
            x509:CN=a secret /shop r         | double quotes
            sasl:secret /shop                | an identity, a path and permissions
            sasl:secret shop r               | begins with a slash
            sasl:secret /shop/ r             | does not end with one
            sasl:secret /shop/* r            | covers all descendants
            sasl:secret /shop all            | c, d, r, w and a
            sasl:secret /shop ""             | c, d, r, w and a
            "sasl:secret /shop r             | closing quote
            "sasl:secret"/shop r             | closing quote
            sasl:sec\u200bret /shop r        | invisible
            mode=trial                       | '''mode trial'' or ''mode enforce'''
            mode enforce                     | the other mode
            """)
    void aFaultyLineIsNamedWithoutItsText(String line, String problem) {
        assertThatExceptionOfType(InvalidRulesException.class)
                .isThrownBy(() -> parse("mode trial\n" + line + "\nsasl:a /a r\n"))
                .withMessageContaining(problem)
                .withMessageNotContaining("secret")
                .matches(fault -> fault.line() == 2);
    }

    @Test
    void aFileWhoseLastRuleIsCommentedOutIsValidButAnEmptyOneIsNot() throws InvalidRulesException {
        assertThat(parse("mode trial").isTrial()).isTrue();
        assertThat(parse("# sasl:a /a r\n").all()).isEmpty();
        assertThatExceptionOfType(InvalidRulesException.class).isThrownBy(() -> parse(" \n"));
    }

    @Test
    void aRuleForACertificateNeedsATrustStore() {
        assertThatExceptionOfType(InvalidRulesException.class)
                .isThrownBy(
                        () -> new RuleParser(DigestIds.DEFAULT_ALGORITHM, true).parse("x509:CN=a /a r".getBytes(UTF_8)))
                .withMessageContaining("ssl.trustStore.location");
    }

    @Test
    void theLimitsAreTheDocumentedOnes() throws InvalidRulesException {
        String most = IntStream.range(0, 20_000)
                .mapToObj(number -> "sasl:user" + number + " /tenants/" + number + " cdrwa\n")
                .collect(Collectors.joining());

        assertThat(parse(most).all()).hasSize(20_000);
        assertThatExceptionOfType(InvalidRulesException.class)
                .isThrownBy(() -> parse(most + "sasl:a /a r"))
                .withMessageContaining("20000 rules");
        assertThatExceptionOfType(InvalidRulesException.class)
                .isThrownBy(() -> parse("sasl:a /a r" + "\n".repeat(4 << 20)))
                .withMessageContaining("4 MiB");
    }

    @Test
    void theChecksumDependsOnlyOnRulesAndMode() throws InvalidRulesException {
        long checksum = parse("sasl:a /a r\nsasl:b /b cd\n").checksum();

        assertThat(parse("# b first\r\nsasl:b  /b dc\r\nsasl:a /a r\nmode enforce")
                        .checksum())
                .isEqualTo(checksum);
        assertThat(parse("sasl:a /a r\nsasl:b /b c\n").checksum()).isNotEqualTo(checksum);
        assertThat(parse("sasl:a /a r\nsasl:b /b cd\nmode trial").checksum()).isNotEqualTo(checksum);
    }
}

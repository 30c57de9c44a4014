package io.paddock.server.security.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each line was tried with ZooKeeper 3.9.5, which gives the same results. */
class KerberosNamesTest {
    private static final String REALM = "HERE";

    @ParameterizedTest
    @CsvSource({
        "bob@HERE,false,false,bob@HERE",
        "bob@HERE,false,true,bob",
        "hbase/h1.example.org@HERE,false,false,hbase/h1.example.org@HERE",
        "hbase/h1.example.org@HERE,true,true,hbase",
        "bob@ELSEWHERE,true,true,bob@ELSEWHERE"
    })
    void aPrincipalLosesHostAndRealmOnlyIfConfigured(
            String principal, boolean removesHost, boolean removesRealm, String expected) {
        KerberosNames names = new KerberosNames("DEFAULT", REALM, removesHost, removesRealm);

        assertThat(names.nameOf(principal)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "RULE:[1:$1] DEFAULT,bob@ELSEWHERE,bob",
        "RULE:[1:$1@$0](.*@ELSEWHERE)s/@.*// DEFAULT,bob@ELSEWHERE,bob",
        "RULE:[1:$1@$0](.*@ELSEWHERE)s/@.*// DEFAULT,bob@HERE,bob",
        "RULE:[1:$1@$0](.*@ELSEWHERE)s/@.*// DEFAULT,bob@THERE,bob@THERE",
        "RULE:[2:$1-$2]s/-/_/g,hbase/h-1@HERE,hbase_h_1",
        "RULE:[2:$1-$2]s/-/_/,hbase/h-1@HERE,hbase_h-1",
        "RULE:[1:$1@$0]s/(.*)@HERE/$1/,bob@HERE,bob",
        "RULE:[1:$1@$0] DEFAULT,bob@HERE,bob@HERE"
    })
    void aRuleShortensThePrincipalsThatItMatches(String rules, String principal, String expected) {
        KerberosNames names = new KerberosNames(rules, REALM, true, true);

        assertThat(names.nameOf(principal)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NONE",
                "RULE:[x:$1]",
                "DEFAULT and more",
                "RULE:[1:$1](*)",
                "RULE:[1:$2]",
                "RULE:[1:$1]s/a/$1/",
                "RULE:[1:$1]s/a/$/"
            })
    void anInvalidRuleIsRefused(String rules) {
        assertThatThrownBy(() -> new KerberosNames(rules, REALM, false, false))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void anInvalidPrincipalHasNoName() {
        KerberosNames names = new KerberosNames("DEFAULT", REALM, false, false);

        assertThatThrownBy(() -> names.nameOf("a/b/c@HERE")).isInstanceOf(IllegalArgumentException.class);
    }
}

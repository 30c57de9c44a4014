package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ColdKeyTest {

    @Test
    void keysWithTheSamePartAndPathAreEqual() {
        ColdKey key = new ColdKey(ColdKey.Part.DATA, "/a");
        assertThat(key)
                .isEqualTo(new ColdKey(ColdKey.Part.DATA, "/a"))
                .hasSameHashCodeAs(new ColdKey(ColdKey.Part.DATA, "/a"));
        assertThat(key).isNotEqualTo(new ColdKey(ColdKey.Part.ZNODE, "/a"));
        assertThat(key).isNotEqualTo(new ColdKey(ColdKey.Part.DATA, "/b"));
        assertThat(key).isNotEqualTo("/a");
        assertThat(new ColdKey(ColdKey.Part.ZNODE, "/a"))
                .doesNotHaveSameHashCodeAs(new ColdKey(ColdKey.Part.ZNODE, "/b"));
    }
}

package io.paddock.server.http.api;

import io.paddock.json.JsonWriter;
import io.paddock.server.request.wire.ClientStat;

/** The stat of a znode in a reply. */
record StatJson(ClientStat stat) implements JsonWriter.FlatObject {

    @Override
    public void appendFields(StringBuilder text, String before, String colon) {
        Fields fields = new Fields(text, before, colon);
        fields.hex("\"czxid\"", stat.czxid());
        fields.hex("\"mzxid\"", stat.mzxid());
        fields.hex("\"pzxid\"", stat.pzxid());
        fields.decimal("\"ctime\"", stat.ctimeMs());
        fields.decimal("\"mtime\"", stat.mtimeMs());
        fields.decimal("\"version\"", stat.version());
        fields.decimal("\"cversion\"", stat.cversion());
        fields.decimal("\"aversion\"", stat.aversion());
        fields.hex("\"ephemeralOwner\"", stat.ephemeralOwner());
        fields.decimal("\"dataLength\"", stat.dataLength());
        fields.decimal("\"numChildren\"", stat.numChildren());
        // The last field has no comma.
        text.setLength(text.length() - 1);
    }

    private record Fields(StringBuilder text, String before, String colon) {
        void hex(String name, long value) {
            text.append(before)
                    .append(name)
                    .append(colon)
                    .append("\"0x")
                    .append(Long.toHexString(value))
                    .append("\",");
        }

        void decimal(String name, long value) {
            text.append(before).append(name).append(colon).append(value).append(',');
        }
    }
}

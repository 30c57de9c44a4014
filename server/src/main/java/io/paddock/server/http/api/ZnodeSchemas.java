package io.paddock.server.http.api;

import static io.paddock.server.http.api.Schema.FLAG;
import static io.paddock.server.http.api.Schema.HEX;
import static io.paddock.server.http.api.Schema.INT;
import static io.paddock.server.http.api.Schema.LONG;
import static io.paddock.server.http.api.Schema.TEXT;
import static io.paddock.server.http.api.Schema.TIME;
import static io.paddock.server.http.api.Schema.field;
import static io.paddock.server.http.api.Schema.listOf;
import static io.paddock.server.http.api.Schema.named;
import static io.paddock.server.http.api.Schema.object;
import static io.paddock.server.http.api.Schema.oneOf;
import static io.paddock.server.http.api.Schema.optional;

import java.util.Map;
import org.apache.zookeeper.data.ACL;

/** The requests and replies of the operations on znodes and leases, by name. */
final class ZnodeSchemas {
    private static final Schema STAT = named("Stat");
    private static final Schema ACL = listOf(named("AclEntry"));
    private static final Schema DATA = TEXT.orNull().meaning("Null if the znode has no data.");
    private static final Schema ENCODING = oneOf("text", "base64");
    private static final Schema LETTERS =
            TEXT.with("pattern", "^[cdrwa]*$").meaning("Create, delete, read, write, administer.");
    private static final Schema NEXT = TEXT.orNull().meaning("Continues with the next page; null on the last one.");
    private static final Schema HISTORY =
            HEX.meaning("The identity of the ensemble's history, for the parameter history.");
    private static final Schema ERROR = TEXT.meaning("Why you get only the name, such as NoAuth.");
    private static final Schema KIND = oneOf("persistent", "container", "ttl", "ephemeral");
    private static final Schema TTL = LONG.meaning("The time to live in ms, for the kind ttl.");
    private static final Schema NEXT_SEQUENCE = INT.meaning("The number of the next sequential child.");
    private static final Schema WARNINGS =
            listOf(TEXT).meaning("Always empty, because the loss of a property is an error.");

    private ZnodeSchemas() {}

    static void addTo(Map<String, Schema> all) {
        reads(all);
        writes(all);
        imports(all);
        acls(all);
        changes(all);
    }

    private static void reads(Map<String, Schema> all) {
        all.put(
                "Stat",
                object(
                        field("czxid", HEX),
                        field("mzxid", HEX),
                        field("pzxid", HEX),
                        field("ctime", TIME),
                        field("mtime", TIME),
                        field("version", INT),
                        field("cversion", INT),
                        field("aversion", INT),
                        field("ephemeralOwner", HEX),
                        field("dataLength", INT),
                        field("numChildren", INT)));
        all.put(
                "Znode",
                object(
                        field("path", TEXT),
                        field("stat", STAT),
                        field("zxid", HEX.meaning("Later changes follow this transaction.")),
                        optional("history", HISTORY),
                        optional("data", DATA),
                        optional("encoding", ENCODING),
                        optional("kind", KIND),
                        optional("ttl", TTL),
                        optional("nextSequence", NEXT_SEQUENCE),
                        optional("children", listOf(named("Child"))),
                        optional("next", NEXT)));
        all.put(
                "Child",
                object(
                        field("name", TEXT),
                        optional("stat", STAT),
                        optional("data", DATA),
                        optional("encoding", ENCODING),
                        optional("public", Schema.FLAG.meaning("For previews: whether anyone may read it.")),
                        optional(
                                "provisioned",
                                Schema.FLAG.meaning("For previews: whether it has the child .provisioned.")),
                        optional("error", ERROR)));
        all.put("Found", object(field("paths", listOf(TEXT)), field("visited", INT), field("next", NEXT)));
        trees(all);
    }

    private static void trees(Map<String, Schema> all) {
        all.put(
                "Tree",
                object(
                        field("path", TEXT),
                        field("zxid", HEX.meaning("The last transaction that the znodes contain.")),
                        optional("history", HISTORY),
                        field("znodes", listOf(named("TreeZnode")))));
        all.put(
                "TreeZnode",
                object(
                        field("path", TEXT),
                        optional("stat", STAT),
                        optional("data", DATA),
                        optional("encoding", ENCODING),
                        optional("acl", ACL),
                        optional("kind", KIND),
                        optional("ttl", TTL),
                        optional("nextSequence", NEXT_SEQUENCE),
                        optional("error", ERROR)));
    }

    private static void writes(Map<String, Schema> all) {
        all.put("Written", object(field("path", TEXT), field("stat", STAT)));
        all.put(
                "Copied",
                object(
                        field("path", TEXT),
                        field("copied", INT),
                        field("ephemerals", INT),
                        field("warnings", WARNINGS)));
        all.put(
                "Transaction",
                object(field("steps", listOf(named("Step")).with("minItems", 1).with("maxItems", 1000))));
        all.put(
                "Step",
                object(
                                optional("create", TEXT),
                                optional("set", TEXT),
                                optional("delete", TEXT),
                                optional("check", TEXT),
                                optional("data", DATA),
                                optional("encoding", ENCODING),
                                optional("version", INT.meaning("The expected version.")),
                                optional("sequential", FLAG),
                                optional("container", FLAG),
                                optional("ephemeral", FLAG),
                                optional("ttl", LONG),
                                optional("acl", TEXT.meaning("Such as auth::cdrwa,world:anyone:r.")))
                        .meaning("Has a path in exactly one of create, set, delete and check."));
        all.put("Results", object(field("results", listOf(named("Result")))));
        all.put(
                "Result",
                object(optional("path", TEXT), optional("stat", STAT)).meaning("Empty for delete and check."));
        all.put(
                "Lease",
                object(field("lease", TEXT.meaning("A secret.")), field("timeout", INT), field("session", HEX)));
        all.put("Renewal", object(field("timeout", INT)));
    }

    private static void imports(Map<String, Schema> all) {
        all.put(
                "Import",
                object(field(
                        "steps", listOf(named("ImportStep")).with("minItems", 1).with("maxItems", 1000))));
        all.put(
                "ImportStep",
                object(
                                optional("create", TEXT),
                                optional("set", TEXT),
                                optional("delete", TEXT),
                                optional("check", TEXT),
                                optional("setAcl", TEXT),
                                optional("advance", TEXT),
                                optional("data", DATA),
                                optional("encoding", ENCODING),
                                optional("acl", listOf(named("NewAclEntry"))),
                                optional("kind", KIND),
                                optional("ttl", TTL),
                                optional("nextSequence", NEXT_SEQUENCE),
                                optional(
                                        "version",
                                        INT.meaning("The expected version of the data, or of the ACL for setAcl.")))
                        .meaning("Has a path in exactly one of create, set, delete, check, setAcl and advance."));
        all.put(
                "Imported",
                object(
                        field("warnings", WARNINGS),
                        field(
                                "unchanged",
                                listOf(INT).meaning("The steps with setAcl whose znode has that ACL already."))));
    }

    private static void acls(Map<String, Schema> all) {
        all.put("AclEntry", object(field("scheme", TEXT), field("id", TEXT), field("permissions", LETTERS)));
        all.put(
                "Acl",
                object(
                        field("path", TEXT),
                        field("acl", ACL),
                        field("version", INT),
                        field("granted", LETTERS),
                        field("grantedOnParent", LETTERS)));
        all.put(
                "AclChange",
                object(
                        field("acl", listOf(named("NewAclEntry")).with("minItems", 1)),
                        optional("version", INT.meaning("The expected version of the ACL."))));
        all.put(
                "NewAclEntry",
                object(
                        field("scheme", TEXT),
                        optional("id", TEXT),
                        field("permissions", LETTERS),
                        optional(
                                "password",
                                TEXT.meaning(
                                        "For the scheme digest, with the user in id. The server stores its hash."))));
    }

    private static void changes(Map<String, Schema> all) {
        all.put(
                "Change",
                object(
                        field("change", oneOf("created", "changed", "deleted", "aclChanged")),
                        field("path", TEXT),
                        field("zxid", HEX),
                        field("time", TIME),
                        optional("version", INT),
                        optional("ephemeralOwner", HEX),
                        optional("data", DATA),
                        optional("encoding", ENCODING)));
        all.put("Revisions", object(field("changes", listOf(named("Change"))), field("next", NEXT)));
    }
}

package io.paddock.cluster.script;

import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** How an argument of an operation is written in a script and encoded in a request. */
enum FieldType {
    /** A path; {@code $} stands for the root of the run, and {@code %24} for a dollar sign. */
    PATH {
        @Override
        void encode(String word, SymbolValues names, WireWriter out) {
            out.buffer(Quoting.unquote(names.actual(word)));
        }
    },
    /** Bytes, or text in which {@code $} has no special meaning. */
    DATA {
        @Override
        void encode(String word, SymbolValues names, WireWriter out) {
            out.buffer(Quoting.unquote(word));
        }
    },
    /** Bytes without a length prefix. */
    RAW {
        @Override
        void encode(String word, SymbolValues names, WireWriter out) {
            out.raw(Quoting.unquote(word).orElse(Bytes.EMPTY));
        }
    },
    /** A 32-bit integer. */
    INT {
        @Override
        void encode(String word, SymbolValues names, WireWriter out) {
            out.int32(Integer.parseInt(word));
        }
    },
    /** A 64-bit integer. */
    LONG {
        @Override
        void encode(String word, SymbolValues names, WireWriter out) {
            out.int64(Long.parseLong(word));
        }
    },
    /** A zxid, see {@link SymbolValues#zxid}. */
    ZXID {
        @Override
        void encode(String word, SymbolValues names, WireWriter out) {
            out.int64(names.zxid(word));
        }
    },
    /** A boolean, written as 1 or 0. */
    FLAG {
        @Override
        void encode(String word, SymbolValues names, WireWriter out) {
            out.bool(word.equals("1"));
        }
    },
    /** A list of paths. */
    PATHS {
        @Override
        void encode(String word, SymbolValues names, WireWriter out) {
            encodeList(word, out, item -> PATH.encode(item, names, out));
        }
    },
    /** A list of {@code permissions:scheme:id}. */
    ACL {
        @Override
        void encode(String word, SymbolValues names, WireWriter out) {
            encodeList(word, out, item -> {
                String[] parts = item.split(":", ACL_PARTS);
                if (parts.length < ACL_PARTS) {
                    throw new IllegalArgumentException("expected permissions:scheme:id but got " + item);
                }
                out.int32(Integer.parseInt(parts[0]));
                out.buffer(Quoting.unquote(parts[1]));
                out.buffer(Quoting.unquote(parts[2]));
            });
        }
    };

    private static final int ACL_PARTS = 3;
    private static final int NULL_COUNT = -1;

    /** Encodes the value that the word represents. */
    abstract void encode(String word, SymbolValues names, WireWriter out);

    /** Returns the word for a field of an application's request. Paths move below the root, and a zxid is {@code seen}. */
    String decode(WireReader in) {
        return switch (this) {
            case PATH -> in.text().map(Quoting::belowRoot).orElse(Quoting.NULL);
            case DATA -> Quoting.quote(in.buffer());
            case RAW -> Quoting.quote(in.raw(in.remaining()));
            case INT -> Integer.toString(in.int32());
            case LONG -> Long.toString(in.int64());
            case ZXID -> in.int64() == 0 ? "0" : "seen";
            case FLAG -> in.bool() ? "1" : "0";
            case PATHS -> decodeList(in, () -> PATH.decode(in));
            case ACL -> decodeList(in, () -> in.int32() + ":" + DATA.decode(in) + ":" + DATA.decode(in));
        };
    }

    private static String decodeList(WireReader in, Supplier<String> item) {
        List<String> items = new ArrayList<>();
        for (int left = in.count(); left > 0; left--) {
            items.add(item.get());
        }
        return Quoting.list(items);
    }

    private static void encodeList(String word, WireWriter out, Consumer<String> each) {
        Optional<List<String>> items = Quoting.items(word);
        out.int32(items.map(List::size).orElse(NULL_COUNT));
        items.orElse(List.of()).forEach(each);
    }
}

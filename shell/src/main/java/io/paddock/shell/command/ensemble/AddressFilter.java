package io.paddock.shell.command.ensemble;

import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares addresses by value, because IPv6 has many spellings. */
final class AddressFilter {

    private static final Pattern RANGE =
            Pattern.compile("(?:ip:)?\\[?([\\p{XDigit}:.]+)(?:%[^/\\]]*)?]?(?:/(\\d{1,3}))?");

    private AddressFilter() {}

    /** Returns whether a text is an address or a range, as {@code limit} takes it, that contains this address. */
    static boolean matches(String text, String address) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches()) {
            return false;
        }
        byte[] wanted = NetUtil.createByteArrayFromIpAddressString(range.group(1));
        byte[] actual = NetUtil.createByteArrayFromIpAddressString(address);
        if (wanted == null || actual == null || wanted.length != actual.length) {
            return false;
        }
        int freeBits = range.group(2) == null ? 0 : wanted.length * Byte.SIZE - Integer.parseInt(range.group(2));
        return new BigInteger(1, wanted).xor(new BigInteger(1, actual)).bitLength() <= freeBits;
    }
}

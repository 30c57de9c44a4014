package io.paddock.clients;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of a tenant, or of the mode of the access rules, as the data of a write to {@code /zookeeper/paddock/tenant}. The
 * first line has the action, the name and the options, with tabs between them. Logs show only that line.
 *
 * @param options {@code KEY=VALUE}; a key may repeat
 * @param id lets the sender ask for the reason of a refusal, which the reply to a write cannot hold
 * @param password empty if the action needs none
 */
public record TenantRequest(String action, String name, List<String> options, String id, String password) {
    private static final int PASSWORD_BYTES = 24;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u2028\\u2029]");

    /** Stands for a control character, which would begin another field. No server accepts it. */
    public static final String INVALID = "\ufffd";

    /** Copies the options. */
    public TenantRequest {
        options = List.copyOf(options);
    }

    /** Returns a request without options. */
    public static TenantRequest of(String action, String name) {
        return new TenantRequest(action, name, List.of(), UUID.randomUUID().toString(), "");
    }

    /** Returns a random password that needs no quotes in a shell, a URL or a configuration file. */
    public static String newPassword() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Reads a {@link #text}. */
    public static Optional<TenantRequest> parse(String text) {
        String[] lines = text.split("\n", -1);
        List<String> fields = List.of(lines[0].split("\t", -1));
        String hex = lines.length > 2 ? lines[2] : "";
        if (fields.size() < 2 || hex.length() % 2 != 0 || !hex.chars().allMatch(HexFormat::isHexDigit)) {
            return Optional.empty();
        }
        return Optional.of(new TenantRequest(
                fields.get(0),
                fields.get(1),
                fields.subList(2, fields.size()),
                lines.length > 1 ? lines[1] : "",
                new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8)));
    }

    /** Returns a copy with a further option. */
    public TenantRequest with(String key, String value) {
        return new TenantRequest(
                action,
                name,
                Stream.concat(options.stream(), Stream.of(key + "=" + value)).toList(),
                id,
                password);
    }

    /** Returns a copy with a password. */
    public TenantRequest withPassword(String secret) {
        return new TenantRequest(action, name, options, id, secret);
    }

    /** Returns all values of an option. */
    public List<String> values(String key) {
        return options.stream()
                .filter(option -> option.startsWith(key + "="))
                .map(option -> option.substring(key.length() + 1))
                .toList();
    }

    /** Returns the first value of an option. */
    public Optional<String> value(String key) {
        return values(key).stream().findFirst();
    }

    /** Returns whether an option is {@code true}. */
    public boolean has(String key) {
        return values(key).contains("true");
    }

    /** Returns the data of the write. */
    public String text() {
        return Stream.concat(Stream.of(action, name), options.stream())
                        .map(field -> CONTROL.matcher(field).replaceAll(INVALID))
                        .collect(Collectors.joining("\t"))
                + "\n" + id + "\n" + HexFormat.of().formatHex(password.getBytes(StandardCharsets.UTF_8));
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return action + " " + name + " " + options;
    }
}

package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Content;
import io.paddock.shell.outcome.ShellFailure;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Notices that the hidden inputs of a saved plan have changed, without giving them away.
 *
 * <p>With a key that the plan file lacks, nobody can test a guess. Without one, anybody can compute the check. It then
 * covers all inputs together, is slow, and has only 16 bits, so that it cannot single out a secret among many guesses.
 *
 * @param salt a digest of the servers and the root
 * @param value the check in hexadecimal
 * @param hasKey whether it depends on {@link #KEY_VARIABLE}
 */
record SecretCheck(String salt, String value, boolean hasKey) {
    static final String KEY_VARIABLE = "PADDOCK_PLAN_KEY";

    private static final int ITERATIONS = 100_000;
    private static final int BITS = 16;
    private static final int BITS_WITH_KEY = 256;

    /** Returns a check that is salted with the place. A random salt would reveal 16 more bits with each plan. */
    static SecretCheck of(List<Content> inputs, String place, Map<String, String> environment) {
        String key = environment.getOrDefault(KEY_VARIABLE, "");
        if (inputs.isEmpty()) {
            return new SecretCheck("", "", false);
        }
        String salt = Digest.of(Content.of(place));
        return new SecretCheck(salt, compute(inputs, salt, key), !key.isEmpty());
    }

    static SecretCheck read(SourceNode node) {
        return new SecretCheck(
                node.textOf("salt"), node.textOf("value"), node.textOf("keyed").equals("true"));
    }

    Json json() {
        return Json.object("salt", Json.string(salt))
                .and("value", Json.string(value))
                .and("keyed", Json.bool(hasKey));
    }

    /** Returns whether these are the inputs that the check was made of. Fails if its key is missing. */
    boolean matches(List<Content> inputs, Map<String, String> environment) {
        String key = hasKey ? environment.getOrDefault(KEY_VARIABLE, "") : "";
        if (hasKey && key.isEmpty()) {
            throw ShellFailure.usage("The plan was made with " + KEY_VARIABLE + ", which is empty or not set here");
        }
        return inputs.isEmpty()
                ? value.isEmpty()
                : !salt.isEmpty() && compute(inputs, salt, key).equals(value);
    }

    private static String compute(List<Content> inputs, String salt, String key) {
        String all = inputs.stream().map(Digest::of).collect(Collectors.joining(" ", key + " ", ""));
        PBEKeySpec spec = new PBEKeySpec(
                all.toCharArray(),
                salt.getBytes(StandardCharsets.UTF_8),
                ITERATIONS,
                key.isEmpty() ? BITS : BITS_WITH_KEY);
        try {
            return HexFormat.of()
                    .formatHex(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                            .generateSecret(spec)
                            .getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("expected PBKDF2 in every JDK", e);
        }
    }
}

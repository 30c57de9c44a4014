package io.paddock.provision;

import java.util.List;

/**
 * Where the data of a znode comes from, other than the text of its source.
 *
 * @param secret {@code env:NAME} or {@code @FILE} for a {@code $secret}; otherwise empty
 * @param variables the variables whose values are in the data, as {@code env:NAME}
 * @param emptyVariables the names of those that are empty and have no default
 */
record Supply(String secret, List<String> variables, List<String> emptyVariables) {
    static final Supply NONE = new Supply("", List.of(), List.of());

    Supply {
        variables = List.copyOf(variables);
        emptyVariables = List.copyOf(emptyVariables);
    }
}

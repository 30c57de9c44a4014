package io.paddock.server.admin.tenants;

import io.paddock.acl.Identity;
import io.paddock.clients.SessionClient;
import io.paddock.server.admin.status.Inquiries;
import io.paddock.server.ensemble.protocol.ListLogins;
import io.paddock.server.security.rules.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The connections of all servers that have one login.
 *
 * @param otherCount how many of them lack the expected passwords
 * @param others the first of those, by server
 * @param silentServers the members that do not answer
 */
record Logins(int count, int otherCount, SortedMap<Integer, List<SessionClient>> others, List<Integer> silentServers) {

    /** Asks all members. May wait for two seconds. */
    static Logins of(Identity login, List<String> passwords, Inquiries inquiries) {
        int count = 0;
        int otherCount = 0;
        SortedMap<Integer, List<SessionClient>> others = new TreeMap<>();
        List<Integer> silent = new ArrayList<>();
        for (Map.Entry<Integer, Optional<ListLogins.Reply>> answer :
                inquiries.askAll(new ListLogins(Rule.nameOf(login), passwords)).entrySet()) {
            if (answer.getValue().isPresent()) {
                ListLogins.Reply reply = answer.getValue().get();
                count += reply.count();
                otherCount += reply.otherCount();
                others.put(answer.getKey(), reply.others());
            } else {
                silent.add(answer.getKey());
            }
        }
        return new Logins(count, otherCount, others, silent);
    }

    /** Returns the number of the others and the first of their addresses, for a message. */
    String describeOthers() {
        return otherCount + (otherCount == 1 ? " connection" : " connections") + " from "
                + others.values().stream()
                        .flatMap(List::stream)
                        .map(SessionClient::address)
                        .distinct()
                        .limit(5)
                        .collect(Collectors.joining(", "));
    }
}

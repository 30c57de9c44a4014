package io.paddock.server.ensemble.protocol;

import io.paddock.clients.SessionClient;
import io.paddock.server.storage.backup.DryRunVerdict;
import java.util.List;
import java.util.OptionalLong;

/** A question that a server asks on behalf of an operator. Only a started server answers it. */
public sealed interface OperatorQuestion<R> extends Question<R>
        permits ListWatchers,
                DescribeSession,
                ListConnections,
                CountLimited,
                DescribeLoad,
                ListBackups,
                DescribePurge,
                ListDenials,
                ListLogins,
                DescribeRulesFile,
                BarSession,
                VerifyUpload {
    /** A list in a reply has at most so many elements. */
    int ITEMS_MAX = 1000;

    /** Returns the reply of this server. */
    R answerWith(Handler handler);

    /** Answers each question. May wait for the disk. */
    interface Handler {
        /** Answers {@link ListWatchers}. */
        ListWatchers.Reply watchers(String path);

        /** Answers {@link DescribeSession}. */
        DescribeSession.Reply session(long session);

        /** Answers {@link ListConnections}. */
        List<SessionClient> connections(List<Long> sessions);

        /** Answers {@link CountLimited}. */
        List<Integer> limited(List<String> clients);

        /** Answers {@link DescribeLoad}. */
        DescribeLoad.Reply load();

        /** Answers {@link ListBackups}. */
        ListBackups.Reply backups();

        /** Answers {@link DescribePurge}. */
        DescribePurge.Reply purge();

        /** Answers {@link ListDenials}. */
        ListDenials.Reply denials();

        /** Answers {@link ListLogins}. */
        ListLogins.Reply logins(ListLogins question);

        /** Answers {@link DescribeRulesFile}. */
        OptionalLong rulesFile();

        /** Follows {@link BarSession}. */
        void bar(BarSession bar);

        /** Answers {@link VerifyUpload}. */
        DryRunVerdict verdict(long version);
    }
}

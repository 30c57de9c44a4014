package io.paddock.server.admin;

import io.paddock.server.admin.clients.LimitReport;
import io.paddock.server.admin.health.HealthMonitor;
import io.paddock.server.admin.load.LoadReports;
import io.paddock.server.admin.load.OwnLoad;
import io.paddock.server.admin.operations.OperatorRights;
import io.paddock.server.admin.status.Inquiries;
import io.paddock.server.admin.status.MemberFigures;
import io.paddock.server.admin.status.SessionOverview;
import io.paddock.server.ensemble.replica.Elections;
import io.paddock.server.request.subtree.Subtrees;
import io.paddock.server.storage.backup.Backups;
import java.util.function.Supplier;

/** Everything that the HTTP API reports about the ensemble. */
public record Overview(
        MemberFigures members,
        SessionOverview sessions,
        Elections elections,
        Backups backups,
        Inquiries inquiries,
        HealthMonitor health,
        LoadReports load,
        OwnLoad ownLoad,
        Supplier<LimitReport> limits,
        OperatorRights rights,
        Subtrees subtrees) {}

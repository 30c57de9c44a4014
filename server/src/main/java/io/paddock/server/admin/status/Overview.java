package io.paddock.server.admin.status;

import io.paddock.server.ensemble.replica.Elections;
import io.paddock.server.storage.backup.Backups;

/** Everything that the HTTP API reports about the ensemble. */
public record Overview(
        MemberFigures members, SessionOverview sessions, Elections elections, Backups backups, Inquiries inquiries) {}

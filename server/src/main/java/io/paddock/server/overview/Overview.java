package io.paddock.server.overview;

import io.paddock.server.backup.Backups;

/** Everything that the HTTP API reports about the ensemble. */
public record Overview(
        Members members, SessionOverview sessions, Elections elections, Backups backups, Inquiries inquiries) {}

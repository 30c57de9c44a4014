package io.paddock.backupfile;

/** An entry of an ACL in a backup. */
public record SavedAclEntry(int permissions, String scheme, String id) {}

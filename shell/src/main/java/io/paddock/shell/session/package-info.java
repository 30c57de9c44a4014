/**
 * The shell's connection to the servers, which is replaced after it was lost and keeps its watches and credentials, and
 * the current znode.
 *
 * <p>Knows the ZooKeeper client, but no commands.
 *
 * <p>The options {@code -s} and {@code --auth} take precedence over a profile, and {@code --profile} over the
 * variables {@code PADDOCK_SERVERS} and {@code PADDOCK_AUTH}. {@code PADDOCK_AUTH} takes precedence over the
 * profile in {@code PADDOCK_PROFILE}.
 *
 * <p>If only {@code PADDOCK_PROFILE} and {@code PADDOCK_SERVERS} choose the servers, they must have a server and
 * the chroot in common. Otherwise the shell fails, because either variable may be inherited.
 *
 * <p>{@code --client-configuration} also overrides the profile's {@code client-configuration},
 * {@code certificate} and {@code ca}. If an option overrides the servers without a chroot, the profile's chroot
 * still applies.
 *
 * <p>The shell keeps credentials from reaching the wrong ensemble:
 *
 * <ul>
 *   <li>It uses a profile's credentials, key store and SASL settings only for the profile's servers, and for the
 *       other members that those servers report. With other servers or another chroot, it warns, and shows the servers
 *       instead of the profile's name.
 *   <li>If {@code --profile} selects a profile without {@code auth}, the shell uses {@code PADDOCK_AUTH}, unless
 *       that variable is meant for another ensemble. It assumes so if the profile has no server in common with
 *       {@code PADDOCK_SERVERS} or, if that is unset, with the profile in {@code PADDOCK_PROFILE}.
 *   <li>If the shell ignores {@code PADDOCK_AUTH} because of {@code --profile}, it does not pass that variable to
 *       the programs that {@code watch} and {@code lock} run.
 * </ul>
 */
package io.paddock.shell.session;

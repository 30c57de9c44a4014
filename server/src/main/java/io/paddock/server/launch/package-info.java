/**
 * Decides how a server starts: its JVM options, and in a container its directories, user and configuration. The plans
 * are functions of the environment and of a {@code Host}, and the scripts carry them out. The package knows no running
 * server, and reads settings only through the server's parser.
 *
 * <p>Environment files such as {@code java.env} often turn authentication on. So that a server does not run without it,
 * the start fails in these cases:
 *
 * <ul>
 *   <li>The server's user cannot read a file, or a file that it includes. That holds for {@code /etc/default/zookeeper}
 *       too, even if systemd reads it as root.
 *   <li>A file is not a valid shell script, has a command that cannot be run, or assigns options from a command that
 *       fails.
 *   <li>A file is in a directory like {@code /tmp}, where everybody can create files, and belongs neither to the user who
 *       runs the script nor to root.
 *   <li>{@code /etc/default/zookeeper} overwrites a variable, and thereby removes an option that restricts access or
 *       names a data directory.
 * </ul>
 *
 * <p>A variable that names a directory without data does not stop a server whose own directory has data. The server
 * takes it for a leftover, and only warns.
 *
 * <p>Outside Kafka's script and the image, a launcher cannot ignore Kafka's variables, because a unit for Kafka's
 * ZooKeeper often turns authentication on there. It cannot use all their options either, because a login shell may
 * export them for a broker. So it uses only these:
 *
 * <ul>
 *   <li>server settings, such as {@code -Dzookeeper.sessionRequireClientSASLAuth=true}
 *   <li>Java's system properties for TLS and Kerberos
 *   <li>the JAAS file, if it has a section for a ZooKeeper server
 *   <li>options that restrict JMX, if {@code JMXPORT} or {@code SERVER_JVMFLAGS} opens a JMX port
 * </ul>
 *
 * <p>The server's own configuration takes precedence. An option in Kafka's variables applies only if it is set neither
 * in the configuration file nor in {@code SERVER_JVMFLAGS}, {@code JVMFLAGS}, {@code JAVA_TOOL_OPTIONS},
 * {@code JDK_JAVA_OPTIONS} or {@code _JAVA_OPTIONS}. If Kafka's variables name a different key store or trust store
 * than the server's, the server also ignores the {@code ssl.*} settings that go with it, such as its password.
 *
 * <p>Settings in Kafka's variables cannot widen access or add a super user. The server ignores these:
 *
 * <ul>
 *   <li>{@code skipACL=yes}, super users and operators
 *   <li>settings that weaken the checks of certificates
 *   <li>{@code reconfigEnabled=true}, {@code clientPort}, and settings that open the admin port
 *   <li>a {@code 4lw.commands.whitelist} that allows more than {@code ruok}, {@code isro}, {@code srvr}, {@code stat},
 *       {@code mntr} and {@code conf}
 * </ul>
 *
 * <p>The start fails at an option that may either tighten or weaken TLS: {@code java.security.properties}, and, if the
 * server has a key store, {@code jdk.tls.*}, {@code sun.security.ssl.*}, and TLS versions or cipher suites beyond
 * Java's defaults.
 *
 * <p>If the server uses the JAAS file that Kafka's variables name, all users in that file can authenticate. But its
 * entry {@code user_super} defines an ordinary user, unless the server's own configuration has {@code superUser=super}.
 *
 * <p>The start fails if Kafka's variables require authentication, and the server would run without it. That happens in
 * these cases:
 *
 * <ul>
 *   <li>Another variable or an environment file turns the requirement off.
 *   <li>The option is mistyped, or is in a Java argument file ({@code @FILE}).
 *   <li>The variables require SASL, the JAAS file that they name is missing, empty or unreadable, and the server has none
 *       of its own.
 * </ul>
 */
package io.paddock.server.launch;

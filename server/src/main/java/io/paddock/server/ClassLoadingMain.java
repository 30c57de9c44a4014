package io.paddock.server;

import io.paddock.raft.FatalHandler;
import io.paddock.server.launch.LaunchMain;
import io.paddock.server.migration.warmup.ApiWarmUp;
import io.paddock.server.migration.warmup.EnsembleWarmUp;
import io.paddock.server.request.wire.RequestWarmUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * {@code ClassLoadingMain FOLDER} uses the classes of the launcher, a leader, a follower and the HTTP API,
 * so that Java can archive them
 * when it exits. Each missing class would delay every start, or the first clients. With {@code --profile} after the
 * folder, it repeats ordinary requests until Java has profiled their methods.
 */
public final class ClassLoadingMain {

    private static final int SERVERS = 2;
    private static final Duration PROFILE_TIME = Duration.ofSeconds(3);
    /** Only ends a trial that hangs. Next to a busy server, one at the lowest priority gets little of the CPU. */
    private static final long TIMEOUT_MS = 600_000;

    private ClassLoadingMain() {}

    /** Runs the program. */
    public static void main(String[] arguments) {
        FatalHandler fatal = (reason, cause) -> {
            System.err.println(reason + ": " + cause);
            Runtime.getRuntime().halt(1);
        };
        Path folder = Path.of(arguments[0]);
        String config = folder + ".cfg";
        FutureTask<Optional<IOException>> trial = new FutureTask<>(() -> {
            Files.writeString(Path.of(config), "clientPort=2181\ndataDir=" + folder);
            var _ = new Main(new String[] {config});
            ApiWarmUp.run(
                            Path.of(folder + "-api"),
                            new PaddockStarter(fatal),
                            arguments.length > 1 ? PROFILE_TIME : Duration.ZERO)
                    .ifPresent(failure -> System.err.println("an HTTP request failed: " + failure));
            return EnsembleWarmUp.run(folder, SERVERS, new PaddockStarter(fatal), port -> {
                RequestWarmUp.run(port);
                if (arguments.length > 1) {
                    RequestWarmUp.repeat(port, PROFILE_TIME);
                }
            });
        });
        new Thread(trial, "trial").start();
        try {
            trial.get(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .ifPresent(failure -> System.err.println("a request failed: " + failure));
        } catch (ExecutionException | InterruptedException | TimeoutException failed) {
            fatal.halt("the trial failed", failed);
        }
        LaunchMain.main(new String[] {"start", config});
    }
}

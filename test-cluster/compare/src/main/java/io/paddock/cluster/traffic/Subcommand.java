package io.paddock.cluster.traffic;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;

/** A subcommand of {@code paddock compare}, whose fields Picocli sets. */
public interface Subcommand {
    /** The exit status for invalid arguments and unusable files. */
    int INVALID = 2;

    /** Does the work, and returns the exit status. The message of a failure is for the user. */
    int execute(PrintStream out) throws IOException, InterruptedException;

    /** Runs a command line that starts with the name of the subcommand, and returns the exit status. */
    default int run(String[] arguments, PrintStream out) throws InterruptedException {
        CommandLine line =
                new CommandLine(this).setExpandAtFiles(false).setSeparator(" ").setUsageHelpWidth(120);
        try {
            if (line.parseArgs(Arrays.copyOfRange(arguments, 1, arguments.length))
                    .isUsageHelpRequested()) {
                out.print(line.getUsageMessage(Ansi.OFF));
                return 0;
            }
            return execute(out);
        } catch (ParameterException e) {
            out.print(e.getMessage() + "\n" + line.getUsageMessage(Ansi.OFF));
        } catch (NoSuchFileException e) {
            out.println(e.getFile() + ": no such file or directory");
        } catch (AccessDeniedException e) {
            out.println(e.getFile() + ": permission denied");
        } catch (FileAlreadyExistsException e) {
            out.println(e.getFile() + " exists; choose another name");
        } catch (IOException | IllegalArgumentException e) {
            out.println(e.getMessage());
        }
        return INVALID;
    }
}

package dev.assay.grader.cli.student;

import java.io.IOException;
import java.util.List;

/** Shows an address in the user's browser. The browser is no descendant of this process, which ends all of those. */
final class SystemBrowser {
    private SystemBrowser() {}

    /**
     * Asks the system to open it, and does not wait.
     *
     * @throws IOException if there is nobody to ask
     */
    static void open(String address) throws IOException {
        String system = System.getProperty("os.name");
        List<String> command;
        if (system.startsWith("Windows")) {
            command = List.of("rundll32", "url.dll,FileProtocolHandler", address);
        } else if (system.startsWith("Mac")) {
            command = List.of("open", address);
        } else {
            command = List.of("setsid", "-f", "xdg-open", address);
        }
        new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .getOutputStream()
                .close();
    }
}

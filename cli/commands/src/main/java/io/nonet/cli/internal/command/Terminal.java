package io.nonet.cli.internal.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cli.internal.host.UserShell;
import io.nonet.support.internal.VisibleText;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.Timer;
import java.util.TimerTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Prints results on standard output, and messages on standard error. No other class uses these streams.
 *
 * <p>Thread-safe.
 */
public final class Terminal {
    public static final int WIDTH = 100;

    private static final int INPUT = 0;
    private static final int OUTPUT = 1;
    private static final int ERRORS = 2;

    /** By the numbers of their streams. */
    private static final List<String> TERMINAL_PROPERTIES =
            List.of("nonet.terminal.input", "nonet.terminal", "nonet.terminal.errors");
    /** A wrapped line would take up two lines of the screen, and the next drawing would start in the wrong one. */
    private static final String NO_WRAP = "\u001b[?7l";

    private static final String WRAP = "\u001b[?7h";
    private static final int NARROWEST = 30;

    /** The program's name in the texts of this code, as in a checkout. */
    private static final String IN_CHECKOUT = "./nonet";
    /** Not part of another path, such as {@code ../nonet}. */
    private static final Pattern CALL_IN_CHECKOUT = Pattern.compile("(?<![\\w./~-])\\./nonet ");
    /** The name with which the user has started this program; the start script sets it. */
    private static final String STARTED_AS = Optional.ofNullable(System.getProperty("nonet.command"))
            .filter(command -> command.matches("[\\w./+-]+"))
            .orElse(IN_CHECKOUT);

    /** What GitHub's runner takes for a command: {@code ::name::} at the start of a line, and {@code ##[} anywhere. */
    private static final Pattern RUNNER_COMMAND = Pattern.compile("(?m)(^\\h*+:):(?=.*::)|##(?=\\[)");

    private final PrintStream out;
    private final PrintStream err;
    private final boolean live;
    private final boolean colours;
    private List<String> board = List.of();

    /**
     * Writes to these streams.
     *
     * @param live whether {@code err} is a terminal on which lines can be overwritten
     * @param colours whether the user wants colours on a live terminal
     */
    public Terminal(PrintStream out, PrintStream err, boolean live, boolean colours) {
        this.out = out;
        this.err = err;
        this.live = live;
        this.colours = colours;
    }

    public static Terminal ofThisProcess(Map<String, String> environment) {
        String kind = environment.getOrDefault("TERM", "dumb");
        return new Terminal(
                new PrintStream(new Output(), false, UTF_8),
                new PrintStream(new FileOutputStream(FileDescriptor.err), false, UTF_8),
                !kind.equals("dumb") && isTerminal(ERRORS),
                // Any value counts but an empty one: https://no-color.org.
                environment.getOrDefault("NO_COLOR", "").isEmpty());
    }

    /** One that prints nothing. */
    public static Terminal silent() {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        return new Terminal(nowhere, nowhere, false, false);
    }

    /** The standard input of this process. */
    public static InputStream input() {
        return new FileInputStream(FileDescriptor.in);
    }

    /** The standard output of this process, for the bytes of another program. Writing fails once its reader has gone. Do not close it. */
    public static OutputStream output() {
        return new FileOutputStream(FileDescriptor.out);
    }

    /** Returns the standard error of this process, for the bytes of another program. */
    public static OutputStream errors() {
        return new FileOutputStream(FileDescriptor.err);
    }

    /** Whether standard input has something to read by now. */
    public static boolean hasInput() {
        try {
            return !isTerminal(INPUT) && input().available() > 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether standard input and standard output are both terminals, so that the user can answer questions. */
    public static boolean isInteractive() {
        return isTerminal(INPUT) && isTerminal(OUTPUT);
    }

    /** Whether standard output is a terminal, not a file or a pipe. The start script sets this, also where Java cannot tell. */
    public static boolean printsToTerminal() {
        return Boolean.getBoolean(TERMINAL_PROPERTIES.get(OUTPUT));
    }

    /** The width of the window when the program started; the start script sets it. */
    public static int columns() {
        return Math.max(NARROWEST, Integer.getInteger("nonet.terminal.columns", WIDTH));
    }

    /** Returns the height of the window when the program started. */
    public static int rows() {
        return Integer.getInteger("nonet.terminal.rows", 24);
    }

    /** The width to which text on standard output is wrapped. */
    public static int textWidth() {
        return printsToTerminal() ? Math.min(WIDTH, columns()) : WIDTH;
    }

    /** Prints a line on standard output. Control characters are escaped, in a way that keeps JSON valid and its meaning. */
    public void print(String line) {
        printRaw(harmless(withStartedName(line)));
    }

    /** A text that commands neither a terminal nor GitHub's runner. JSON keeps its meaning. */
    public static String harmless(String untrusted) {
        return RUNNER_COMMAND
                .matcher(VisibleText.ofLines(untrusted))
                .replaceAll(found -> found.group(1) == null ? "#\\\\u0023" : "$1\\\\u003a");
    }

    /** Prints a line on standard output unchanged: scripts for a shell, paths, logs. */
    public void printRaw(String line) {
        out.println(line);
    }

    /** Prints whole lines for another program, byte for byte. On a terminal their control characters are escaped. */
    public void printExactly(byte[] lines) {
        if (printsToTerminal()) {
            new String(lines, UTF_8).lines().forEach(line -> printRaw(VisibleText.ofLines(line)));
        } else {
            out.writeBytes(lines);
        }
    }

    /** Whether some output could not be written to standard output. */
    public boolean outputLost() {
        return out.checkError();
    }

    /** Prints a message on standard error, with control characters escaped. */
    public synchronized void say(String line) {
        List<String> below = board;
        show(List.of());
        err.println(harmless(withStartedName(line)));
        show(below);
    }

    /**
     * Shows lines below all messages, in place of those that it showed before. Only for a {@linkplain #live() live} terminal.
     *
     * @param lines fewer than the window has; they are not escaped
     */
    public synchronized void show(List<String> lines) {
        if (!lines.equals(board)) {
            String up = board.isEmpty() ? "" : "\r\u001b[" + board.size() + "A";
            err.print(NO_WRAP + up
                    + lines.stream().map(line -> line + "\u001b[K\n").collect(Collectors.joining()) + "\u001b[J"
                    + WRAP);
            board = List.copyOf(lines);
        }
    }

    /** Leaves the lines that it {@linkplain #show shows} on the screen for good. */
    public synchronized void keepShown() {
        board = List.of();
    }

    /** Prints a message after each interval, until the timer is cancelled. */
    public Timer sayEvery(Duration interval, String line) {
        Timer timer = new Timer("nonet-message", true);
        TimerTask task = new TimerTask() {
            @Override
            public void run() {
                say(line);
            }
        };
        timer.schedule(task, interval.toMillis(), interval.toMillis());
        return timer;
    }

    /** Asks a question; returns whether the user answers y or yes. */
    public boolean confirms(String question) {
        err.print(question + " [y/N] ");
        try (Scanner answers = new Scanner(new FileInputStream(FileDescriptor.in), UTF_8)) {
            return answers.hasNextLine()
                    && List.of("y", "yes").contains(answers.nextLine().strip().toLowerCase(Locale.ROOT));
        }
    }

    /** Opens a page in the user's browser; returns false if there is no program for that. */
    public static boolean browse(String address) {
        String program = System.getProperty("os.name", "").startsWith("Mac") ? "open" : "xdg-open";
        try {
            ProcessBuilder browser = new ProcessBuilder(program, address)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD);
            UserShell.restoreLocale(browser.environment());
            browser.start();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Writes control sequences and text to standard error unchanged. Only for a {@linkplain #live() live} terminal. */
    public void draw(String text) {
        err.print(text);
    }

    public boolean live() {
        return live;
    }

    /** Whether {@linkplain #draw drawn} text may have colours. */
    public boolean colours() {
        return live && colours;
    }

    /** A writer for standard output, for picocli. */
    public PrintWriter outputWriter() {
        return new PrintWriter(out, true, UTF_8) {
            @Override
            public void print(String text) {
                super.print(withStartedName(text));
            }
        };
    }

    /** Changes the commands in a text so that the user can copy them: an installed program is not started as {@code ./nonet}. */
    private static String withStartedName(String text) {
        return CALL_IN_CHECKOUT.matcher(text).replaceAll(Matcher.quoteReplacement(STARTED_AS + " "));
    }

    /** Asks the start script, and else Linux. {@code System.console()} cannot tell one stream from another, and is never null since Java 22. */
    private static boolean isTerminal(int stream) {
        if (Boolean.getBoolean(TERMINAL_PROPERTIES.get(stream))) {
            return true;
        }
        Path link = Path.of("/proc/self/fd", Integer.toString(stream));
        try {
            String target = Files.readSymbolicLink(link).toString();
            return List.of("/dev/pts/", "/dev/tty", "/dev/console").stream().anyMatch(target::startsWith);
        } catch (IOException | UnsupportedOperationException e) {
            // This is not Linux. Plain lines are readable on a terminal, too.
            return false;
        }
    }

    /** Standard output that ignores a closed pipe, as other programs do: a reader such as {@code head} has read enough. */
    private static final class Output extends FileOutputStream {
        Output() {
            super(FileDescriptor.out);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                super.write(bytes, from, length);
            } catch (IOException e) {
                if (!"Broken pipe".equals(e.getMessage())) {
                    throw e;
                }
            }
        }
    }
}

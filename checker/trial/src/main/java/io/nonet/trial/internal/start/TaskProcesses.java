package io.nonet.trial.internal.start;

import java.util.List;

/**
 * The live processes of a task, and the sockets on which they listen.
 *
 * @param isWorking whether one of their threads runs, or waits for the processor or the disk
 * @param sockets those on which they listen
 */
public record TaskProcesses(boolean isWorking, List<Socket> sockets) {
    public TaskProcesses {
        sockets = List.copyOf(sockets);
    }

    /** Its address is such as {@code 0.0.0.0} or {@code ::1}. */
    public record Socket(boolean isUdp, String address, int port) {
        boolean isLoopback() {
            return address.matches("(::ffff:)?127\\..*|::1");
        }

        @Override
        public String toString() {
            return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
        }
    }
}

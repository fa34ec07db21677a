package io.nonet.stream.internal;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * A message between Nonet and {@code streams.pl}. It is written as the letter of its type, three numbers of 32 bits, and its bytes. The
 * numbers are its stream, how many frames its sender has received, and the length of the bytes.
 */
final class Frame {
    enum Type {
        /** Opens a stream to {@code ADDRESS PORT}. The machine answers at once with a credit of nothing, and then opens or resets it. */
        CONNECT('T'),
        /** Opens a stream without data that listens on {@code ADDRESS PORT} of the machine. */
        LISTEN('L'),
        /**
         * Opens a stream to a command, whose words each follow their length. The data is its input, and the answer is its exit code and its
         * outputs.
         */
        RUN('X'),
        /** The machine has connected, or listens. */
        OPENED('O'),
        /** The machine opens a stream for a caller of a listener, whose number is in the bytes. */
        ACCEPTED('A'),
        DATA('D'),
        /** Allows so many more bytes of data. */
        CREDIT('C'),
        /** No more data follows. */
        END('E'),
        /** No more data follows, and none is wanted. */
        CLOSE('Z'),
        /** Ends both directions at once. For a stream that was never opened, the bytes say why. */
        RESET('Q'),
        /** The machine sends it back. For a stream it answers {@link #OPENED}, and opens nothing. */
        PING('P'),
        /** Ends {@code streams.pl}. */
        BYE('B');

        private final char letter;

        Type(char letter) {
            this.letter = letter;
        }
    }

    final Type type;
    final int stream;
    final byte[] bytes;

    Frame(Type type, int stream, byte... bytes) {
        this.type = type;
        this.stream = stream;
        this.bytes = bytes;
    }

    void write(DataOutputStream out, int received) throws IOException {
        out.writeByte(type.letter);
        out.writeInt(stream);
        out.writeInt(received);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** @param confirmed gets the number of frames that the other side has received */
    static Frame read(DataInputStream in, IntConsumer confirmed) throws IOException {
        byte letter = in.readByte();
        Type type = Arrays.stream(Type.values())
                .filter(known -> known.letter == letter)
                .findFirst()
                .orElseThrow(() -> new IOException("unknown type of frame: " + letter));
        int stream = in.readInt();
        confirmed.accept(in.readInt());
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return new Frame(type, stream, bytes);
    }
}

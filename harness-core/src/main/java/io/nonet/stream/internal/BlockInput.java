package io.nonet.stream.internal;

import java.io.IOException;
import java.io.InputStream;

/** An input stream of which only the reading of blocks is given. */
public final class BlockInput extends InputStream {
    private final Blocks blocks;

    public interface Blocks {
        int read(byte[] bytes, int offset, int length) throws IOException;
    }

    public BlockInput(Blocks blocks) {
        this.blocks = blocks;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return blocks.read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return length == 0 ? 0 : blocks.read(bytes, offset, length);
    }
}

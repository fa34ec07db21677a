package io.nonet.jobs.internal.edit;

/** A change cannot be written into a job file. The message says why, as a sentence. It has none of the file's values. */
public final class NotEditableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotEditableException(String why) {
        super(why);
    }
}

package io.nonet.client;

import io.nonet.support.internal.MessageText;
import java.util.regex.Pattern;

/** The agent answered with an HTTP error status. */
public final class ApiException extends ClientException {

    private static final long serialVersionUID = 1L;

    private static final int BODY_LIMIT = 4096;
    private static final int MESSAGE_LIMIT = 400;

    private static final Pattern UNSERVED = Pattern.compile("Not ready to serve consistent reads"
            + "|failed to get conn|lead thread didn't get connection"
            + "|(EOF|session shutdown|stream closed|stream reset|connection write timeout|keepalive timeout"
            + "|i/o deadline reached|i/o timeout|connection reset by peer|connection refused|broken pipe)$");

    private final int status;
    private final String body;

    ApiException(ApiCallName call, int status, String body) {
        super(call, "answered " + status + ": " + excerpt(body), null);
        this.status = status;
        this.body = body.length() <= BODY_LIMIT ? body : body.substring(0, BODY_LIMIT);
    }

    public int status() {
        return status;
    }

    /** The body of the answer, at most 4096 characters; may be empty. */
    public String body() {
        return body;
    }

    /** Whether the call failed because the agent knows no leader. */
    public boolean isNoLeader() {
        return status == 500 && body.contains("No cluster leader");
    }

    /**
     * Whether the call failed because of the state of the servers, not because of its content: they know no leader, are not ready
     * yet, or lost their connections to each other. The errors are those of Nomad 1.4.3 ({@code nomad/structs/errors.go},
     * {@code helper/pool/pool.go}) and of yamux ({@code const.go}); Consul's are the same.
     */
    public boolean isUnserved() {
        return isNoLeader() || (status == 500 && UNSERVED.matcher(body.strip()).find());
    }

    /** Whether the agent refused the content of the call. Nomad answers 500 to some invalid jobs, and 400 to others. */
    public boolean isRefused() {
        return status == 400 || (status == 500 && !isUnserved());
    }

    private static String excerpt(String body) {
        String text = body.strip();
        if (text.isEmpty()) {
            return "(no explanation)";
        }
        return MessageText.shortened(text, MESSAGE_LIMIT);
    }

    @Override
    public String inOneWord() {
        return Integer.toString(status());
    }
}

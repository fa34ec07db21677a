package io.nonet.agentfiles.internal.derive;

import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText;
import java.util.regex.Pattern;

/** What an agent of the user's cluster ({@code --like}) can be. One of Nomad can be both a server and a client. */
public enum AgentRole {
    NOMAD_SERVER(Agent.NOMAD, true),
    NOMAD_CLIENT(Agent.NOMAD, false),
    CONSUL_SERVER(Agent.CONSUL, true),
    CONSUL_CLIENT(Agent.CONSUL, false);

    private static final String START = "(?m)(^|[{},])[ \\t]*+\"?";
    private static final String BLOCK = "\"?[ \\t=:]*+\\[?\\s*+\\{(?!\\{)(?!\\s*+\"?enabled\"?[\\s=:]*+\"?false)";
    private static final String VALUE = "server\"?[ \\t]*+[=:][ \\t\"]*+";
    private static final Pattern SERVER_BLOCK = Pattern.compile(START + "server" + BLOCK);
    private static final Pattern CLIENT_BLOCK = Pattern.compile(START + "client" + BLOCK);
    private static final Pattern MAY_BE_ON = Pattern.compile(START + VALUE + "(true|\\{\\{|[$<@%_A-Z])");
    private static final Pattern MAY_BE_OFF = Pattern.compile(START + VALUE + "(false|\\{\\{|[$<@%_A-Z])");
    private static final Pattern OF_NGINX = Pattern.compile("(?m)^\\s*+listen\\s.*;");
    private static final Pattern IF = Pattern.compile("(\\{%|%\\{|<%)[-~\\s]*+if\\s");

    private static final Pattern END_IF = Pattern.compile("(\\{%|%\\{|<%)[-~\\s]*+end(if)?\\b");

    private final Agent agent;
    private final boolean isServer;

    AgentRole(Agent agent, boolean isServer) {
        this.agent = agent;
        this.isServer = isServer;
    }

    public Agent agent() {
        return agent;
    }

    public boolean isServer() {
        return isServer;
    }

    /** Such as {@code Nomad servers}. */
    public String plural() {
        return agent.title() + (isServer ? " servers" : " clients");
    }

    /** Whether a file of the user's, as it is saved, could give an agent this role with some values or flags. */
    public boolean mayComeFrom(String path, String text) {
        if (!AgentText.hasAgentsKeys(text) && FileOwner.byName(path).isEmpty()) {
            return false;
        }
        boolean mayBeOn = agent == Agent.CONSUL && MAY_BE_ON.matcher(text).find();
        return switch (this) {
            case NOMAD_SERVER ->
                SERVER_BLOCK.matcher(text).find() && !OF_NGINX.matcher(text).find();
            case NOMAD_CLIENT -> CLIENT_BLOCK.matcher(text).find();
            case CONSUL_SERVER -> mayBeOn;
            case CONSUL_CLIENT -> MAY_BE_OFF.matcher(text).find() || (mayBeOn && isServerUnderCondition(text));
        };
    }

    private static boolean isServerUnderCondition(String text) {
        return MAY_BE_ON
                .matcher(text)
                .results()
                .limit(10)
                .map(found -> text.substring(0, found.end()))
                .anyMatch(before -> IF.matcher(before).results().count()
                        > END_IF.matcher(before).results().count());
    }
}

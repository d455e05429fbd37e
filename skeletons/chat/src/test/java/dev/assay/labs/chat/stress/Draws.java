package dev.assay.labs.chat.stress;

import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.Kind;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Draws requests from a few names, so that they often meet, and sometimes makes an argument invalid. */
final class Draws {
    /** A founder of every conversation who is never removed, and so sees all messages. */
    static final String OWNER = "ann";

    private static final List<String> INVALID = Arrays.asList(null, "", "a/b", "a b", "\u00e9", "n".repeat(61));

    private final ChatConfig config;
    private final List<String> users;
    private final List<String> devices;
    private final List<String> requestIds = List.of("g", "g2", "g".repeat(50));
    private final List<ServiceModel.Change> earlier = new ArrayList<>();

    /** Names are prefixes of each other, and two pairs of user and device read alike when they are joined. */
    Draws(ChatConfig config, RandomStream swarm) {
        this.config = config;
        String sign = Draw.from(swarm, List.of("", "-", "_"));
        this.users = List.of(OWNER, OWNER + sign + "e", "B".repeat(swarm.chance(200) ? 60 : 1));
        this.devices = List.of("1", "e" + sign + "1");
    }

    /** An argument list with long texts abbreviated. */
    static String inWords(List<?> arguments) {
        return arguments.stream()
                .map(one -> one instanceof String text
                        ? text.length() > 20 ? "\"" + text.charAt(0) + "\" * " + text.length() : "\"" + text + "\""
                        : String.valueOf(one))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** The name, or now and then something that is not a name. */
    static String orInvalid(RandomStream random, String name) {
        return random.chance(25) ? Draw.from(random, INVALID) : name;
    }

    List<String> users() {
        return users;
    }

    String user(RandomStream random) {
        return orInvalid(random, Draw.from(random, users));
    }

    String device(RandomStream random) {
        return orInvalid(random, Draw.from(random, devices));
    }

    String conversation(RandomStream random) {
        return orInvalid(random, "c-" + (random.chance(750) ? "g" : Draw.from(random, requestIds)));
    }

    /** A seq around those that a conversation has. */
    static long seq(RandomStream random, long last) {
        return switch (random.nextInt(16)) {
            case 0 -> -1;
            case 1 -> Long.MAX_VALUE;
            case 2, 3, 4, 5, 6, 7 -> last;
            default -> random.nextLong(0, last + 3);
        };
    }

    /**
     * Any request that may change something, or a retry of an earlier one.
     *
     * @param isRacing whether others run at the same time; then no mark is for a message that is not stored yet
     */
    ServiceModel.Change change(RandomStream random, ServiceModel model, boolean isRacing) {
        if (!earlier.isEmpty() && random.chance(150)) {
            return random.chance(400) ? earlier.getLast() : Draw.from(random, earlier);
        }
        String conversation = conversation(random);
        int kind = random.nextInt(20);
        if (kind >= 14) {
            long last = model.last(conversation);
            long upTo = isRacing ? Math.min(seq(random, last), last) : seq(random, last);
            return mark(random.chance(500), user(random), device(random), conversation, upTo);
        }
        earlier.add(
                kind < 2 ? create(random) : kind < 7 ? membership(random, conversation) : send(random, conversation));
        return earlier.getLast();
    }

    private ServiceModel.Change create(RandomStream random) {
        List<String> members = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            members.add(Objects.requireNonNullElse(user(random), ""));
        }
        String creator = random.chance(700) ? OWNER : user(random);
        if (!OWNER.equals(creator)) {
            members.add(OWNER);
        }
        return create(
                random.chance(80) ? "g".repeat(51) : orInvalid(random, Draw.from(random, requestIds)),
                creator,
                members);
    }

    ServiceModel.Change create(String id, String creator, List<String> members) {
        earlier.add(creation(id, creator, members));
        return earlier.getLast();
    }

    static ServiceModel.Change creation(String id, String creator, List<String> members) {
        return new ServiceModel.Change(
                "create",
                Arrays.asList(id, creator, members),
                service -> service.create(id, creator, List.copyOf(members)),
                model -> model.create(id, creator, members));
    }

    private ServiceModel.Change membership(RandomStream random, String conversation) {
        Kind kind = random.chance(550) ? Kind.JOINED : Kind.LEFT;
        String user = orInvalid(random, Draw.from(random, users.subList(1, users.size())));
        return membership(kind, random.chance(600) ? OWNER : user(random), conversation, user);
    }

    static ServiceModel.Change membership(Kind kind, String actor, String conversation, String user) {
        return new ServiceModel.Change(
                kind == Kind.JOINED ? "add" : "remove",
                Arrays.asList(actor, conversation, user),
                service -> kind == Kind.JOINED
                        ? service.add(actor, conversation, user)
                        : service.remove(actor, conversation, user),
                model -> model.change(kind, actor, conversation, user));
    }

    private ServiceModel.Change send(RandomStream random, String conversation) {
        String longest = "x".repeat(config.maxBody());
        String body = random.chance(300)
                ? Draw.from(random, Arrays.asList(null, "", " ", longest, longest + "x", users.get(1), users.get(2)))
                : "hi";
        String id = orInvalid(random, "m" + random.nextInt(random.chance(600) ? 2 : 1_000));
        return send(user(random), device(random), conversation, id, body);
    }

    static ServiceModel.Change send(String user, String device, String conversation, String id, String body) {
        return new ServiceModel.Change(
                "send",
                Arrays.asList(user, device, conversation, id, body),
                service -> service.send(user, device, conversation, id, body),
                model -> model.send(user, device, conversation, id, body));
    }

    static ServiceModel.Change mark(boolean isRead, String user, String device, String conversation, long upTo) {
        return new ServiceModel.Change(
                isRead ? "read" : "ack",
                Arrays.asList(user, device, conversation, upTo),
                service -> isRead
                        ? service.read(user, device, conversation, upTo)
                        : service.ack(user, device, conversation, upTo),
                model -> model.mark(isRead, user, device, conversation, upTo));
    }
}

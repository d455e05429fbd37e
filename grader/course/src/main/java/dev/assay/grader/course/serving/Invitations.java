package dev.assay.grader.course.serving;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Credential;
import dev.assay.grader.course.store.ClassStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives members their personal links in a file for mail merge.
 *
 * <p>The file is written before the links are stored. In the other order, a full disk would leave people who count as
 * invited although nobody has their link. In this order, an interruption leaves rows whose links do not work, and
 * running the command again replaces those rows.
 */
public final class Invitations {
    private final ClassStore store;
    private final SignIns signIns;
    private final Members members;
    private final URI server;

    /**
     * What an invitation has done.
     *
     * @param invited those who got a new link
     * @param deadRows how many of the file's earlier rows have a link that was replaced elsewhere, or whose owner left
     */
    public record Result(List<Member> invited, int deadRows) {}

    /** Makes links that lead to the server at this address. */
    public Invitations(ClassStore store, Members members, URI server, InstantSource clock) {
        this.store = store;
        this.signIns = new SignIns(store, clock);
        this.members = members;
        this.server = server;
    }

    /**
     * Adds a row to the file for each member who has never been invited.
     *
     * @throws UnusableDataException if the file exists and is not one of links; nothing has changed then
     */
    public Result inviteNewcomers(Path file) throws IOException, UnusableDataException {
        Set<String> invited = store.credentials().invitedAccounts();
        List<Member> newcomers = members.all().stream()
                .filter(member -> members.keysOf(member).stream().noneMatch(invited::contains))
                .toList();
        return invite(newcomers, List.of(), file);
    }

    /**
     * Ends a member's links, sessions, tokens and binding to an identity provider, and gives them a new row.
     *
     * @throws UnusableDataException if the file exists and is not one of links; nothing has changed then
     */
    public Result replace(Member member, Path file) throws IOException, UnusableDataException {
        return invite(List.of(member), members.keysOf(member), file);
    }

    private Result invite(List<Member> invited, List<String> revokedKeys, Path path)
            throws IOException, UnusableDataException {
        LinkFile file = LinkFile.read(path);
        file.removeIf(row -> owner(row)
                .map(revokedKeys::contains)
                .orElseGet(() -> invited.stream().anyMatch(member -> row.hasId(member.id()))));
        long deadRows = file.rows().stream()
                .filter(row -> owner(row).flatMap(members::withKey).isEmpty())
                .count();
        List<Credential> links = new ArrayList<>();
        for (Member member : invited) {
            SignIns.Issued link = signIns.issueLink(member);
            file.add(member, SignIns.linkUrl(server, link.secret()));
            links.add(link.credential());
        }
        file.write();
        store.credentials().replace(revokedKeys, links);
        return new Result(invited, Math.toIntExact(deadRows));
    }

    /** The key under which a row's link is stored; empty if it is not stored. */
    private Optional<String> owner(LinkFile.Row row) {
        return signIns.invitation(row.secret()).map(Credential::account);
    }
}

package io.barnabas.net.node.data;

import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.raft.AddressBook;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Stores a node's {@link AddressBook} beside its Raft storage, so that it stays when that is lost. It has only hints, and
 * lines that cannot be read are left out.
 *
 * <pre>
 *   configured 1@node1:9192
 *   member 3@node3:9192
 *   retired 3@old-node3:9192
 * </pre>
 */
public final class PeersFile {

    static final String FILE = IdentityFile.PEERS.fileName();

    private final Path file;

    /** @param directory the data directory with the metadata */
    public PeersFile(Path directory) {
        this.file = directory.resolve(FILE);
    }

    /** Whether the node has run before, or was formatted by hand. Either way it may belong to a cluster that runs. */
    public boolean exists() {
        return Files.exists(file);
    }

    /** Returns the stored book; an empty one when there is none. */
    public AddressBook read() throws IOException {
        if (!exists()) {
            return AddressBook.EMPTY;
        }
        Map<String, String> configured = new TreeMap<>();
        Map<String, String> members = new TreeMap<>();
        Set<String> retired = new HashSet<>();
        for (String line : new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList()) {
            String[] words = line.split("[ @]", -1);
            if (words.length == 3 && AddressBook.isNodeId(words[1]) && AddressBook.isAddress(words[2])) {
                switch (words[0]) {
                    case "configured" -> configured.put(words[1], words[2]);
                    case "member" -> members.put(words[1], words[2]);
                    case "retired" -> retired.add(words[1] + "@" + words[2]);
                    default -> {
                        // A line of a later release.
                    }
                }
            }
        }
        return new AddressBook(configured, members, retired);
    }

    /** Replaces the file, durably on return. */
    public void write(AddressBook book) throws IOException {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(book.configured())
                .forEach((node, address) -> text.append("configured " + node + "@" + address + "\n"));
        new TreeMap<>(book.members()).forEach((node, address) -> text.append("member " + node + "@" + address + "\n"));
        new TreeSet<>(book.retired()).forEach(entry -> text.append("retired " + entry + "\n"));
        DurableFile.replace(file, text.toString());
    }

    /** Stores the Raft addresses at which a new node finds its cluster, by node id, unless it knows members already. */
    public void seed(Map<String, String> members) throws IOException {
        AddressBook book = read();
        if (book.members().isEmpty()) {
            write(new AddressBook(book.configured(), members, book.retired()));
        }
    }

    /** Creates an empty file, unless there is one. */
    public void create() throws IOException {
        if (!exists()) {
            write(AddressBook.EMPTY);
        }
    }
}

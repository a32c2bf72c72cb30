package io.barnabas.net.raft;

import io.barnabas.metadata.rules.identity.IdentityFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.AtomicFileOutputStream;

/**
 * For each voter, the newest committed entry that it is known to have stored. A voter whose log ends before that entry runs on an
 * outdated disk. The file has a line {@code NODE TERM INDEX} for each voter.
 */
record VoterProgress(Map<String, TermIndex> stored) {

    static final String FILE = IdentityFile.VOTER_PROGRESS.fileName();
    static final VoterProgress NONE = new VoterProgress(Map.of());

    private static final Pattern LINE = Pattern.compile("(?m)^(\\S+) (\\d{1,18}) (\\d{1,18})\\n");

    VoterProgress {
        stored = Map.copyOf(stored);
    }

    /** Reads a file, and skips damaged lines: the next leader reports each voter's progress again. */
    static VoterProgress read(Path file) throws IOException {
        try {
            return new VoterProgress(LINE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .results()
                    .collect(Collectors.toMap(
                            line -> line.group(1),
                            line -> TermIndex.valueOf(Long.parseLong(line.group(2)), Long.parseLong(line.group(3))),
                            VoterProgress::newer)));
        } catch (NoSuchFileException e) {
            return NONE;
        }
    }

    /** Replaces a file, durably on return. */
    void write(Path file) throws IOException {
        String text = stored.entrySet().stream()
                .map(voter -> voter.getKey() + " " + voter.getValue().getTerm() + " "
                        + voter.getValue().getIndex() + "\n")
                .sorted()
                .collect(Collectors.joining());
        try (AtomicFileOutputStream out = new AtomicFileOutputStream(file.toFile())) {
            out.write(text.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /** Adds reports, which never take a voter's progress back, and keeps only the given voters. */
    VoterProgress with(Map<String, TermIndex> reported, Collection<String> voters) {
        Map<String, TermIndex> next = new HashMap<>(stored);
        reported.forEach((voter, entry) -> next.merge(voter, entry, VoterProgress::newer));
        next.keySet().retainAll(voters);
        return new VoterProgress(next);
    }

    /** Whether a voter whose log ends at an entry has lost committed entries. */
    boolean isOutdated(String voter, TermIndex last) {
        TermIndex known = stored.get(voter);
        return known != null && last.compareTo(known) < 0;
    }

    private static TermIndex newer(TermIndex one, TermIndex other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}

package io.barnabas.log.producer;

import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a log's {@link EvictedProducers}. Evictions are numbered from 1, a file is named after the numbers that it covers,
 * and a snapshot has the last number that it needs. So a missing file is noticed.
 *
 * <p>Files are temporary until they are synced. For one thread at a time, except for {@link #writeDraft}.
 */
final class EvictionFiles {

    private static final Logger LOG = LoggerFactory.getLogger(EvictionFiles.class);

    private final SegmentFiles files;
    private final Path directory;

    /** In the order of their numbers. */
    private final List<Stored> stored = new ArrayList<>();

    private long lastNumber;

    record Stored(long first, long last, boolean isDurable, ProducerFile summary) {}

    /** Deletes the files that are temporary, damaged or already merged. */
    EvictionFiles(SegmentFiles files, Path directory) throws IOException {
        this.files = files;
        this.directory = directory;
        List<Stored> found = new ArrayList<>();
        for (Path path : files.list(directory)) {
            Matcher name = ProducerFile.NAME.matcher(path.getFileName().toString());
            if (name.matches() && name.group(3) != null) {
                files.delete(path);
            } else if (name.matches()) {
                try (ProducerFile.Reader reader = new ProducerFile.Reader(files, path)) {
                    found.add(new Stored(
                            Long.parseLong(name.group(1)), Long.parseLong(name.group(2)), true, reader.summary()));
                } catch (ProducerFile.DamagedException e) {
                    LOG.warn("{}; it is deleted", e.getMessage());
                    files.delete(path);
                }
            }
        }
        found.sort(Comparator.comparingLong(Stored::first).thenComparingLong(file -> -file.last()));
        for (Stored file : found) {
            if (file.last() <= lastNumber) {
                files.delete(pathOf(file));
            } else {
                stored.add(file);
                lastNumber = file.last();
            }
        }
    }

    /** Returns the summaries of the files, oldest first. */
    List<ProducerFile> summaries() {
        return stored.stream().map(Stored::summary).toList();
    }

    /** Marks the numbers up to this one as used. */
    void reserve(long needed) {
        lastNumber = Math.max(lastNumber, needed);
    }

    /** Writes the next eviction. */
    void add(ProducerFile.Source entries) throws IOException {
        stored.add(create(lastNumber + 1, lastNumber + 1, entries));
        lastNumber++;
    }

    private Stored create(long first, long last, ProducerFile.Source entries) throws IOException {
        try (FileChannel channel = files.open(pathOf(first, last, false))) {
            return new Stored(first, last, false, ProducerFile.write(channel, entries));
        }
    }

    /** Returns the entries of a producer in all files. */
    List<ProducerEntry> find(long producerId) throws IOException {
        List<ProducerEntry> found = new ArrayList<>();
        for (Stored file : stored) {
            if (file.summary().mayHave(producerId)) {
                try (ProducerFile.Reader reader = new ProducerFile.Reader(files, pathOf(file))) {
                    reader.find(producerId).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    void openAll(MergedEntries into) throws IOException {
        open(0, stored.size(), into);
    }

    /** Opens and returns the files at a range of positions. */
    List<Stored> open(int from, int to, MergedEntries into) throws IOException {
        List<Stored> some = List.copyOf(stored.subList(from, to));
        for (Stored file : some) {
            into.add(files, pathOf(file));
        }
        return some;
    }

    /** Makes all files durable, and returns the number of the last eviction. */
    long sync() throws IOException {
        if (!stored.stream().allMatch(Stored::isDurable)) {
            for (int i = 0; i < stored.size(); i++) {
                stored.set(i, durable(stored.get(i)));
            }
            files.syncDirectory(directory);
        }
        return lastNumber;
    }

    private Stored durable(Stored file) throws IOException {
        if (file.isDurable()) {
            return file;
        }
        try (FileChannel channel = files.openExisting(pathOf(file))) {
            channel.force(true);
        }
        files.rename(pathOf(file), pathOf(file.first(), file.last(), true));
        return new Stored(file.first(), file.last(), true, file.summary());
    }

    /** See {@link EvictedProducers#keepBelow}. */
    boolean keepBelow(long endOffset, long needed) throws IOException {
        delete(file -> file.summary().endOffset() > endOffset);
        reserve(needed);
        return gaps().stream().allMatch(gap -> gap.first() > needed);
    }

    void clear() throws IOException {
        delete(file -> true);
        lastNumber = 0;
    }

    /** Deletes a damaged file, so that the next start restores its entries from the segments. */
    void discard(ProducerFile.DamagedException damaged) throws IOException {
        files.delete(damaged.file());
    }

    private void delete(Predicate<Stored> isWrong) throws IOException {
        for (Stored file : stored) {
            if (isWrong.test(file)) {
                files.delete(pathOf(file));
            }
        }
        if (stored.removeIf(isWrong)) {
            files.syncDirectory(directory);
        }
    }

    private record Gap(long first, long last) {}

    private List<Gap> gaps() {
        List<Gap> gaps = new ArrayList<>();
        long next = 1;
        for (Stored file : stored) {
            if (file.first() > next) {
                gaps.add(new Gap(next, file.first() - 1));
            }
            next = file.last() + 1;
        }
        if (next <= lastNumber) {
            gaps.add(new Gap(next, lastNumber));
        }
        return gaps;
    }

    boolean hasGaps() {
        return !gaps().isEmpty();
    }

    /** Writes empty files in place of the missing ones. */
    void closeGaps() throws IOException {
        for (Gap gap : gaps()) {
            stored.add(create(gap.first(), gap.last(), () -> null));
        }
        stored.sort(Comparator.comparingLong(Stored::first));
    }

    /** Writes the merged entries of some files for {@link #replace}. May run beside the other methods. */
    Stored writeDraft(List<Stored> inputs, ProducerFile.Source entries) throws IOException {
        try (FileChannel channel = files.open(draft())) {
            ProducerFile summary = ProducerFile.write(channel, entries);
            channel.force(true);
            return new Stored(inputs.getFirst().first(), inputs.getLast().last(), true, summary);
        } catch (IOException e) {
            files.delete(draft());
            throw e;
        }
    }

    /** The name of a single input may still be in use, so the draft has a name of its own. */
    private Path draft() {
        return pathOf(0, 0, false);
    }

    /** Puts the draft in place of its inputs; returns false if these have changed. */
    boolean replace(List<Stored> inputs, Stored merged) throws IOException {
        List<Stored> present = stored.stream()
                .filter(file -> inputs.stream().anyMatch(input -> isSame(input, file)))
                .toList();
        if (present.size() < inputs.size()
                || (!merged.isDurable() && present.stream().anyMatch(Stored::isDurable))) {
            // The log was truncated meanwhile, or the feature level has risen.
            files.delete(draft());
            return false;
        }
        files.rename(draft(), pathOf(merged));
        if (merged.isDurable()) {
            files.syncDirectory(directory);
        }
        stored.add(stored.indexOf(present.getFirst()), merged);
        for (Stored input : present) {
            stored.remove(stored.lastIndexOf(input));
            if (!pathOf(input).equals(pathOf(merged))) {
                files.delete(pathOf(input));
            }
        }
        return true;
    }

    /** A sync renames a file and keeps its summary. After {@link #clear}, another file can have equal values. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Stored one, Stored other) {
        return one.summary() == other.summary() && one.first() == other.first();
    }

    private Path pathOf(Stored file) {
        return pathOf(file.first(), file.last(), file.isDurable());
    }

    private Path pathOf(long first, long last, boolean isDurable) {
        return directory.resolve(first + "-" + last + ".producers" + (isDurable ? "" : ".tmp"));
    }
}

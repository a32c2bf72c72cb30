package io.barnabas.chaos.manual.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The progress of a test through one page, from top to bottom. */
public final class Walk {

    private final Site site;
    private final String page;
    private final List<Block> left;

    Walk(Site site, String page) throws IOException {
        this.site = site;
        this.page = page;
        this.left = new ArrayList<>(Block.of(page));
    }

    /** Takes the next block of commands, which must contain the text. */
    public Commands next(String text) {
        Block block = take(Block::isCommands, "commands");
        assertThat(block.text()).as("the next commands, at %s", block.place()).contains(text);
        return new Commands(site, block);
    }

    /** Takes the next block in a language other than {@code sh}, and returns its content. */
    public String file(String language) {
        return take(block -> block.language().equals(language), "block of " + language)
                .text();
    }

    /** Runs all remaining commands on a machine. Each block must succeed and print what the page shows. */
    public void restOn(String machine) {
        while (commandsLeft().findAny().isPresent()) {
            next("").on(machine);
        }
    }

    private Block take(Predicate<Block> wanted, String description) {
        Block block = left.stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no further " + description));
        left.remove(block);
        return block;
    }

    String page() {
        return page;
    }

    Stream<String> commandsLeft() {
        return left.stream().filter(Block::isCommands).map(Block::place);
    }
}

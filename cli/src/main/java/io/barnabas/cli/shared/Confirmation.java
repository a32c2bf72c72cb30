package io.barnabas.cli.shared;

import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;

/** The question before a step that cannot be undone. */
public final class Confirmation {
    private Confirmation() {}

    /** Fails unless the user types the word. */
    public static void require(PrintWriter out, String word) {
        out.print("Type " + word + " to go on: ");
        out.flush();
        Scanner in = new Scanner(
                System.in, Charset.forName(System.getProperty("stdin.encoding", "UTF-8"), StandardCharsets.UTF_8));
        if (!in.hasNextLine() || !in.nextLine().strip().equals(word)) {
            throw new CommandFailedException("nothing was changed");
        }
    }
}

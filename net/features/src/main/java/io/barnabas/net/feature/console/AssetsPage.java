package io.barnabas.net.feature.console;

import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** Serves the files of the console, which come with the node. */
final class AssetsPage implements Page {

    private static final String FILES = "/io/barnabas/net/feature/console/assets";
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png",
            "json", "application/json",
            "txt", "text/plain; charset=utf-8");

    @Override
    public Reply answer(PageRequest request) throws RefusedException, IOException {
        String path = request.path().equals("/") ? "/index.html" : request.path();
        if (path.contains("..")) {
            throw new RefusedException(404, "there is nothing at " + request.path());
        }
        try (InputStream file = AssetsPage.class.getResourceAsStream(FILES + path)) {
            if (file == null) {
                throw new RefusedException(404, "there is nothing at " + request.path());
            }
            return new Reply.Whole(200, type(path), file.readAllBytes());
        }
    }

    /** The files are the same for everybody, and include the sign-in page. */
    @Override
    public boolean isPublic() {
        return true;
    }

    /** Returns the media type of a file by its name. */
    static String type(String name) throws RefusedException {
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null) {
            throw new RefusedException(404, "there is nothing at " + name);
        }
        return type;
    }
}

package io.barnabas.net.feature.console;

import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.feature.console.manual.Manual;
import java.io.IOException;
import java.util.Optional;

/** Serves the manual of this version. */
final class ManualPage implements Page {

    static final String PATH = "/manual/";

    @Override
    public Reply answer(PageRequest request) throws RefusedException, IOException {
        String name =
                request.path().equals(PATH) ? Manual.START : request.path().substring(PATH.length());
        Manual manual = new Manual();
        Optional<String> moved = manual.redirect(name);
        if (moved.isPresent()) {
            return new Reply.Moved(moved.get());
        }
        byte[] file = manual.file(name).orElseThrow(() -> new RefusedException(404, "the manual has no page " + name));
        return new Reply.Whole(200, AssetsPage.type(name), file);
    }
}

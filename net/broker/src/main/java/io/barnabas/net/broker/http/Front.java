package io.barnabas.net.broker.http;

import io.barnabas.net.broker.security.login.Login;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.net.InetSocketAddress;

/** Answers HTTP requests: the {@link Router}, or a notice while the node does not serve. */
interface Front {

    /** Returns the login of a request; refuses the request when its login is wrong or its origin is not allowed. */
    Login admit(String path, HttpHeaders headers, InetSocketAddress remote) throws RefusedException;

    /** Answers a request that was admitted. */
    Reply answer(PageRequest request) throws RefusedException, IOException, InterruptedException;
}
